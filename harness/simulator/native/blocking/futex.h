// Futex waits and wake-ups.
#ifndef BLOCKING_FUTEX_H
#define BLOCKING_FUTEX_H

#include "cluster/thread.h"

FutexKey privateFutex(const Thread *thread, u64 address);
/** Returns the number of threads woken. */
int wakeFutex(FutexKey key, int count, uint32_t bits);
/** Wakes the threads that wait for a robust mutex whose owner has exited. The kernel has marked the mutex. */
void wakeHeirs(const Thread *owner);
void callFutex(Thread *thread);
/** Invalidates the cached page information when shared memory is mapped. */
void forgetSharedPages(void);

#endif
