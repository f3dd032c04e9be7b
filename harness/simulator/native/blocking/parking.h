// Blocks and wakes threads, and says which can run.
#ifndef BLOCKING_PARKING_H
#define BLOCKING_PARKING_H

#include "cluster/thread.h"

/** The thread whose call is being handled. */
extern Thread *running;
/** Set for a call that can complete without blocking. No other thread may run first, or it could consume the data. */
extern Thread *pinned;

/** Blocks the thread. `atDeadline` runs if nothing wakes it earlier. */
void park(Thread *thread, State state, u64 deadline, void (*atDeadline)(Thread *));
/** Wakes the thread, and makes its call return `result`. */
void wake(Thread *thread, long result);
/** Wakes the thread, and restarts its call. */
void wakeToRepeat(Thread *thread);

bool canRun(const Thread *thread);
bool canRunOnNode(const Thread *thread);
bool canAnyNodeRun(void);
/** The earliest time at which a timeout or a rest of one of the party's threads ends, or FOREVER. */
u64 nextDeadline(Party party);
/** Wakes the party's threads whose timeouts have passed. */
void wakeDueThreads(Party party);
/** Whether it waits until a time that its process chose. The process may be paused. */
bool hasPendingTimeout(const Thread *thread);

#endif
