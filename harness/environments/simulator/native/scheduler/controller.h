// Schedules the processes on the controller machine: Faultline, and clients in other languages. They run until all are
// blocked, while time stands still and no node runs. Their computation, garbage collection and file access therefore
// cannot affect a run; only what they send does, and when.
#ifndef SCHEDULER_CONTROLLER_H
#define SCHEDULER_CONTROLLER_H

#include "scheduler/thread.h"

/** The thread to run after `last`, which may be NULL. Returns NULL once all are blocked and their messages are sent. */
Thread *nextControllerThread(Thread *last);
/** The earliest time at which one of these threads wakes by itself, or FOREVER. */
u64 nextControllerMoment(void);

// A process that waits in a busy loop would stop time forever. It has an allowance of system calls and clock reads for
// each instant, and rests until the next millisecond when that is used up.

/** Called before the thread runs. Returns how often it may read the clock without a system call. */
u64 beginControllerTurn(Thread *thread);
/** Called when it has stopped. */
void endControllerTurn(Thread *thread, u64 clockReadsLeft);
/** Called for each of its system calls. */
void chargeControllerCall(Thread *thread);
/** Called when it was interrupted in a loop without system calls. Returns false if no other thread can take over. */
bool canOtherControllerThreadRun(const Thread *thread);

#endif
