// Slows one activity inside a node while the others run at full speed: one thread, or the sends on one connection. To
// the process, a delay looks as if the kernel had preempted the thread at a system call.
#ifndef SYSCALLS_SLOW_ACTIVITY_H
#define SYSCALLS_SLOW_ACTIVITY_H

#include "cluster/thread.h"

/** Executes `slow NODE thread|connection MS`, where 0 ms heals the fault. Returns false for an unknown kind. */
bool setSlowActivity(const Machine *machine, const char *kind, u64 delay);
/** Call this before a node's call is handled. */
void delayIfSlow(Thread *thread);
/** How many of the machine's calls have been delayed. */
u64 delayedCallCount(const Machine *machine);

#endif
