// Opening a named pipe would block in the kernel until another process opens the other end.
#ifndef SYSCALLS_NAMED_PIPES_H
#define SYSCALLS_NAMED_PIPES_H

#include "cluster/thread.h"

/** Called for `open`. Returns false if the path is not a named pipe, or if the call would not block. */
bool openNamedPipe(Thread *thread, const char *path);

#endif
