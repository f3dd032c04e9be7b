// Waits of threads for each other.
#ifndef SYSCALLS_FUTEX_H
#define SYSCALLS_FUTEX_H

#include "scheduler/thread.h"

FutexKey privateFutex(const Thread *thread, u64 address);
/** Returns how many it has woken. */
int wakeFutex(FutexKey key, int count, uint32_t bits);
void callFutex(Thread *thread);
/** Shared memory is mapped: what is known of pages may be wrong. */
void forgetSharedPages(void);

#endif
