// Throttles node threads that never block, such as one that reads a closed connection or the clock in a loop. System calls
// and clock reads take almost no virtual time, so such a thread would make one simulated second take a minute. It is
// forced to rest, more often the longer it spins.
#ifndef BLOCKING_BUSY_THREADS_H
#define BLOCKING_BUSY_THREADS_H

#include "cluster/thread.h"

/** Called before the thread runs. Returns the time at which it must rest if it is still running. */
u64 beginTurn(Thread *thread);
/** Called before each of its system calls is handled. */
void paceThread(Thread *thread, bool isYield);
/** Called when it was interrupted in a loop without system calls. */
void restAfterLoop(Thread *thread);
bool isResting(const Thread *thread);

#endif
