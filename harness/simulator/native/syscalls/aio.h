// Asynchronous file I/O (`io_submit`). The files are in memory, so the kernel completes each request before the call
// returns.
#ifndef SYSCALLS_AIO_H
#define SYSCALLS_AIO_H

#include "cluster/thread.h"

void callIoSubmit(Thread *thread);
void callIoGetevents(Thread *thread);
void callIoDestroy(Thread *thread);

#endif
