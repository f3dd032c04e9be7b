// Which thread runs: one at a time, until its next call that is trapped.
#ifndef SCHEDULER_SCHEDULER_H
#define SCHEDULER_SCHEDULER_H

#include "scheduler/thread.h"

/** As given on the command line. */
extern u64 runSeed;
/** All choices of the simulator come from it. */
extern u64 randomState;
/** The thread whose call is being handled. */
extern Thread *running;
/**
 * Set for a call that the kernel can do now without waiting: nothing else may run before, or it could take the bytes
 * away.
 */
extern Thread *pinned;
/** Loops without system calls that were interrupted. The run may not repeat then. */
extern int interruptions;
extern const Machine *firstInterrupted;
extern bool wasSignalledFromOutside;
/** Seconds of CPU time after which such a loop is interrupted. */
extern int maxLoopSeconds;

/** Ends the run if the controller has not waited for so long. Other programs may hang, which a test is to find. */
void refuseEndlessLoop(u64 duration);
bool canAnyRun(void);
/** Runs everything until the first process of `lab` has ended; returns its state as `waitpid` gives it. */
int runUntilEnd(Process *first);

#endif
