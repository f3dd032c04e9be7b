// Reads and writes on files, pipes and sockets that could block in the kernel.
#ifndef SYSCALLS_READ_WRITE_H
#define SYSCALLS_READ_WRITE_H

#include "cluster/thread.h"

void callRead(Thread *thread);
/** `pread` and its variants, which the kernel does unless they read random bytes. */
void callReadAt(Thread *thread);
void callWrite(Thread *thread);
void callGetrandom(Thread *thread);

#endif
