// Paused processes and frozen machines, and the order in which they resume.
#ifndef SCHEDULER_PAUSES_H
#define SCHEDULER_PAUSES_H

#include "scheduler/thread.h"

/** SIGSTOP and SIGCONT. */
void setStopped(Process *process, bool isStopped);
void setFrozen(Machine *machine, bool isFrozen);
/** How long to postpone a delivery; 0 means deliver now. */
u64 delayForPause(const Machine *from, Machine *to);

#endif
