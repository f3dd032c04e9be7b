// Go's runtime makes many calls that do nothing. These functions spare them; the program behaves as before.
#ifndef SCHEDULER_GO_RUNTIME_H
#define SCHEDULER_GO_RUNTIME_H

#include "scheduler/thread.h"

/**
 * The monitor thread hands on the processor of a thread that waits in a system call. It wakes after each message and
 * looks every 20 us, which makes a third of all calls of a store. Here it sleeps until it has work.
 * For a call of nanosleep. False: it is not the pause of an idle monitor.
 */
bool restMonitor(Thread *thread);
/** The thread has begun to wait, which may be work for the monitor of its process. */
void alertMonitor(const Thread *thread);
/** Go rounds the time limit of epoll down, and then waits one more millisecond. Here the two waits are one. */
int joinedTimeout(const Thread *thread, int milliseconds);

#endif
