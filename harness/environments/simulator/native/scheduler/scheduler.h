// The scheduler runs one thread at a time, until its next trapped system call.
#ifndef SCHEDULER_SCHEDULER_H
#define SCHEDULER_SCHEDULER_H

#include "scheduler/thread.h"

/** The thread whose call is being handled. */
extern Thread *running;
/** Set for a call that can complete without blocking. No other thread may run first, or it could consume the data. */
extern Thread *pinned;
/** The number of loops without system calls that were preempted. If nonzero, the run may not be reproducible. */
extern int interruptions;
extern const Machine *firstInterrupted;
extern bool wasSignalledFromOutside;
/** Seconds of CPU time after which such a loop is interrupted. */
extern int maxLoopSeconds;

/**
 * Fails if the controller has been spinning for too long. Other processes may hang; detecting that is the test's job.
 */
void refuseEndlessLoop(u64 duration);
bool canRun(const Thread *thread);
bool canAnyNodeRun(void);
/** The earliest time at which a timeout or a rest of one of the party's threads ends, or FOREVER. */
u64 nextDeadline(Party party);
/** Wakes the party's threads whose timeouts have passed. */
void wakeDueThreads(Party party);
/** Called before a run starts. */
void seedRun(u64 seed);
/** Runs until the first process on the controller exits, and returns its `waitpid` status. */
int runUntilEnd(Process *first);

#endif
