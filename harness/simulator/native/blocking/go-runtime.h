// Go's runtime makes many system calls that do nothing. These functions skip them without changing its behavior.
#ifndef BLOCKING_GO_RUNTIME_H
#define BLOCKING_GO_RUNTIME_H

#include "cluster/thread.h"

/**
 * Go's monitor thread (sysmon) takes the P from a thread that is blocked in a system call. It wakes after each message
 * and polls every 20 us, which accounts for a third of a store's calls. Here it sleeps until it has work. Called for
 * nanosleep; returns false if the call is not an idle monitor's pause.
 */
bool restMonitor(Thread *thread);
/** Called when a thread blocks, which may give its process's monitor work to do. */
void alertMonitor(const Thread *thread);
/** Go rounds an epoll timeout down, and then waits one more millisecond. This merges the two waits. */
int joinedTimeout(const Thread *thread, int milliseconds);

#endif
