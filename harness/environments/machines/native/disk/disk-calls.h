// Calls that change files and names. They are the kernel's; the disk of the machine keeps what they replace.
#ifndef DISK_DISK_CALLS_H
#define DISK_DISK_CALLS_H

#include <linux/aio_abi.h>

#include "scheduler/thread.h"

void callWriteAt(Thread *thread);
void callTruncate(Thread *thread);
void callFallocate(Thread *thread);
void callMakeName(Thread *thread);
void callRemoveName(Thread *thread);
void callRename(Thread *thread);

/** For the other calls that write: before the kernel does it. */
void beforeWrite(Thread *thread, int descriptor);
void beforeSubmittedWrite(const Thread *thread, const struct iocb *request);
/** For `mmap` of shared memory. */
void beforeMap(Thread *thread);
/** For `open`: before the kernel does it. */
void beforeOpen(Thread *thread, u64 flags);

#endif
