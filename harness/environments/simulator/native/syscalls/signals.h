// Which thread is woken by a signal, and the calls that are about signals.
#ifndef SYSCALLS_SIGNALS_H
#define SYSCALLS_SIGNALS_H

#include "scheduler/thread.h"

/** The signal is pending already. `only`: it was sent to this thread. */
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
