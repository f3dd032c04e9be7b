// Opening a named pipe waits in the kernel until another program has opened its other end.
#ifndef SYSCALLS_NAMED_PIPES_H
#define SYSCALLS_NAMED_PIPES_H

#include "scheduler/thread.h"

/** For `open`. False: the path leads to something else, or the program does not wait. */
bool openNamedPipe(Thread *thread, const char *path);

#endif
