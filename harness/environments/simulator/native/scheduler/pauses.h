// Paused processes and frozen machines, and the order in which they go on.
#ifndef SCHEDULER_PAUSES_H
#define SCHEDULER_PAUSES_H

#include "scheduler/thread.h"

/** SIGSTOP and SIGCONT. */
void setStopped(Process *process, bool isStopped);
void setFrozen(Machine *machine, bool isFrozen);
/** How much later to try again to deliver bytes; 0: now. */
u64 delayForPause(const Machine *from, const Machine *to);

#endif
