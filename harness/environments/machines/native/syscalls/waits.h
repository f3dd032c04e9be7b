// Waits for time, for children, and for locks of files.
#ifndef SYSCALLS_WAITS_H
#define SYSCALLS_WAITS_H

#include "scheduler/thread.h"

/** Of a wait whose timeout is a `timespec` in the program's memory; FOREVER: it has none. */
u64 deadlineOf(const Thread *thread, int clockId, bool isAbsolute, u64 timespecAddress);
/** The deadline of the first time, if the call in progress is one that is made again. */
u64 keptDeadline(Thread *thread, u64 deadline);
bool isRepeated(const Thread *thread);

void callNanosleep(Thread *thread);
void callClockNanosleep(Thread *thread);
void callYield(Thread *thread);
void callSync(Thread *thread);
/** Writes through shared memory are never lost, so only time passes. */
void callMsync(Thread *thread);
void callWait4(Thread *thread);
void callWaitid(Thread *thread);
void callFlock(Thread *thread);
/** Only locks that wait. */
void callLockRange(Thread *thread);
void callExit(Thread *thread);
void callSetTidAddress(Thread *thread);

#endif
