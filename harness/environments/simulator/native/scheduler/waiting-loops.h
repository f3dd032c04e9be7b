// Loops in which a thread waits for another one without any call, such as `while (!isDone);`.
#ifndef SCHEDULER_WAITING_LOOPS_H
#define SCHEDULER_WAITING_LOOPS_H

#include "scheduler/thread.h"

/**
 * Lets a thread that has stopped go on to the place where every run leaves the loop that it is in. False: it is in no
 * such loop, or something else has stopped it, which `status` then tells as `waitpid` does.
 */
bool reachEndOfTurn(const Thread *thread, int *status);

#endif
