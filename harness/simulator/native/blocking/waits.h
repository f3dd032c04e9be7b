// Blocking calls that wait for time, child processes or file locks.
#ifndef BLOCKING_WAITS_H
#define BLOCKING_WAITS_H

#include "cluster/thread.h"

/** Nanoseconds of a `timespec` in the process's memory; FOREVER: there is none. */
u64 readTimespec(const Thread *thread, u64 address);
/** Fails the call and returns true if the `timespec` is unreadable or out of range. Address 0 passes. */
bool refuseInvalidTime(Thread *thread, u64 address);
/** The deadline of a wait whose timeout is a relative `timespec`; FOREVER: it has none. */
u64 deadlineAfter(const Thread *thread, u64 timespecAddress);
/** Like `deadlineAfter`, for an absolute time. A wait on the wall clock follows later changes to that clock. */
u64 deadlineAt(Thread *thread, int clockId, u64 timespecAddress);
/** The deadline of the first attempt, if the call in progress is a repeated one. */
u64 keptDeadline(const Thread *thread, u64 deadline);
/** Moves the deadlines of the machine's threads after its clocks have changed from `before`. */
void rescheduleWaits(const Machine *machine, const MachineClock *before);

void callNanosleep(Thread *thread);
void callClockNanosleep(Thread *thread);
void callYield(Thread *thread);
void callWait4(Thread *thread);
void callWaitid(Thread *thread);
void callFlock(Thread *thread);
/** Handles only the blocking lock commands. */
void callLockRange(Thread *thread);
void callExit(Thread *thread);
void callSetTidAddress(Thread *thread);

#endif
