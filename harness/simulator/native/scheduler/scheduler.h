// The scheduler runs one thread at a time, until its next trapped system call.
#ifndef SCHEDULER_SCHEDULER_H
#define SCHEDULER_SCHEDULER_H

#include "cluster/thread.h"

/** The real time between two looks at the running thread. It never changes a run. */
extern int tickMilliseconds;
/** The number of loops without system calls that were preempted. If nonzero, the run may not be reproducible. */
extern int interruptions;
extern const Machine *firstInterrupted;
extern u64 firstInterruptedAt;
extern bool wasSignalledFromOutside;
extern u64 signalledAt;
/** The simulated time at which the controller gets SIGTERM, to repeat a run that a signal ended. */
extern u64 stopAt;
/** Called before a run starts. */
void seedRun(u64 seed);
/** Runs until the first process on the controller exits, and returns its `waitpid` status. */
int runUntilEnd(Process *first);

#endif
