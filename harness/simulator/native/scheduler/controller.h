// Schedules the processes on the controller machine: Faultline, and clients in other languages. They run until all are
// blocked, while time stands still and no node runs. Their computation, garbage collection and file access therefore
// cannot affect a run; only what they send does, and when.
#ifndef SCHEDULER_CONTROLLER_H
#define SCHEDULER_CONTROLLER_H

#include "cluster/thread.h"

/** The thread to run after `last`, which may be NULL. Returns NULL once all are blocked and their messages are sent. */
Thread *nextControllerThread(Thread *last);
/** The earliest time at which one of these threads wakes by itself, or FOREVER. */
u64 nextControllerMoment(void);

/** Called when a thread was interrupted in a loop without system calls. Returns false if no other thread can take over. */
bool canOtherControllerThreadRun(const Thread *thread);

#endif
