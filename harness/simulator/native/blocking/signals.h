// Signal-related system calls, and choosing which thread a signal wakes.
#ifndef BLOCKING_SIGNALS_H
#define BLOCKING_SIGNALS_H

#include "cluster/thread.h"

/** Called once the signal is pending. `only` is the target thread, if it was sent to a specific one. */
void noticeSignal(Process *process, Thread *only, int signal);
/** Signals that are pending for a thread or its process, one bit each. */
u64 pendingSignals(const Thread *thread);
/** True if the kernel ends the call at once, because a signal is pending that `mask` does not block. */
bool isInterruptedWith(Thread *thread, u64 maskAddress);

void callSigaction(Thread *thread);
void callSigsuspend(Thread *thread);
void callPause(Thread *thread);
void callSigtimedwait(Thread *thread);
void callSignalfd(Thread *thread);
void callKill(Thread *thread);
void callThreadKill(Thread *thread);
void callPrctl(Thread *thread);

#endif
