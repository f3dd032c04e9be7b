// Reads and writes of files that a program submits, and whose ends it collects later (`io_submit`). The files are in
// memory, so that the kernel carries them out before it returns.
#ifndef SYSCALLS_AIO_H
#define SYSCALLS_AIO_H

#include "scheduler/thread.h"

void callIoSubmit(Thread *thread);
void callIoGetevents(Thread *thread);
void callIoDestroy(Thread *thread);

#endif
