// Calls that choose a thread's CPUs and priority. They check their arguments, but do not affect the schedule.
#ifndef SYSCALLS_SCHEDULING_CALLS_H
#define SYSCALLS_SCHEDULING_CALLS_H

#include "cluster/thread.h"

/** The CPUs that the thread may use, one bit each. */
u64 affinityOf(const Thread *thread);
void callGetaffinity(Thread *thread);
void callSetaffinity(Thread *thread);
/** `sched_setscheduler`, `sched_setparam` and `sched_setattr`. */
void callSetScheduling(Thread *thread);

#endif
