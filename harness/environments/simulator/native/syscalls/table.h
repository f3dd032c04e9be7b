// All system calls: whether the kernel or the simulator carries it out, or the run ends.
#ifndef SYSCALLS_TABLE_H
#define SYSCALLS_TABLE_H

#include "scheduler/thread.h"

/** How many calls were handled. */
extern u64 callCount;

void prepareCalls(void);
/** For the process that becomes a program: its calls stop from now on, unless they are known to be harmless. */
void installFilter(void);
/** At the stop of a call, which has not happened yet. */
void handleCall(Thread *thread);
const char *callName(long number);

#endif
