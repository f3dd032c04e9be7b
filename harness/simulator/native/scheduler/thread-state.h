// The state that a thread can change without a system call, apart from its general registers.
#ifndef SCHEDULER_THREAD_STATE_H
#define SCHEDULER_THREAD_STATE_H

#include "cluster/thread.h"

/** Covers a stopped thread's vector registers and its process's writable memory. */
u64 hashOfState(const Thread *thread);

#endif
