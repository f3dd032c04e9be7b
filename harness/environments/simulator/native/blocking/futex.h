// Futex waits and wake-ups.
#ifndef BLOCKING_FUTEX_H
#define BLOCKING_FUTEX_H

#include "cluster/thread.h"

FutexKey privateFutex(const Thread *thread, u64 address);
/** Returns the number of threads woken. */
int wakeFutex(FutexKey key, int count, uint32_t bits);
void callFutex(Thread *thread);
/** Invalidates the cached page information when shared memory is mapped. */
void forgetSharedPages(void);

#endif
