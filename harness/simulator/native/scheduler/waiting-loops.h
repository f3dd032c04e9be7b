// Detects spin loops, in which a thread waits for another without making a system call, such as `while (!isDone);`.
// A thread spins only if its registers and its memory recur: it would then never leave the loop by itself.
#ifndef SCHEDULER_WAITING_LOOPS_H
#define SCHEDULER_WAITING_LOOPS_H

#include "cluster/thread.h"

/**
 * Steps a stopped thread to a deterministic point in its spin loop. Returns false if it is not in one, or if something
 * else stopped it, in which case `status` holds the `waitpid` status.
 */
bool reachEndOfTurn(const Thread *thread, int *status);

#endif
