// Threads that never wait, as one that reads a closed connection or the clock in a loop. Calls and readings take next
// to no virtual time, so that such a thread would make a simulated second last a minute. It rests, and more often the
// longer it goes on.
#ifndef SCHEDULER_BUSY_THREADS_H
#define SCHEDULER_BUSY_THREADS_H

#include "scheduler/thread.h"

/** Before the thread runs. Returns the moment at which it has to rest, if it goes on. */
u64 beginTurn(Thread *thread);
/** At each of its calls, before that is handled. */
void paceThread(Thread *thread);
/** It was interrupted in a loop without calls. */
void restAfterLoop(Thread *thread);
bool isResting(const Thread *thread);

#endif
