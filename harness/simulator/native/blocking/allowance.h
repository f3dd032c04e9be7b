// A controller process that waits in a busy loop would stop time forever. It has an allowance of system calls and clock
// reads for each instant, and rests until the next millisecond when that is used up.
#ifndef BLOCKING_ALLOWANCE_H
#define BLOCKING_ALLOWANCE_H

#include "cluster/thread.h"

/** Seconds of CPU time after which a loop without system calls is interrupted. */
extern int maxLoopSeconds;

/**
 * Fails if the controller has been spinning for too long. Other processes may hang; detecting that is the test's job.
 */
void refuseEndlessLoop(u64 duration);

/** Called before the thread runs. Returns how often it may read the clock without a system call. */
u64 beginControllerTurn(Thread *thread);
/** Called when it has stopped. */
void endControllerTurn(Thread *thread, u64 clockReadsLeft);
/** Called for each of its system calls. */
void chargeControllerCall(Thread *thread);

#endif
