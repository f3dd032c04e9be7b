// The monitor thread of Go's runtime hands on the processor of a thread that waits in a system call. It wakes after
// each message and looks every 20 us, which makes a third of all calls of a store. Here it sleeps until it has work.
#ifndef GO_MONITOR_H
#define GO_MONITOR_H

#include "thread.h"

/** For a call of nanosleep. False: it is not the pause of an idle monitor. */
bool restMonitor(Thread *thread);
/** The thread has begun to wait, which may be work for the monitor of its process. */
void alertMonitor(const Thread *thread);

#endif
