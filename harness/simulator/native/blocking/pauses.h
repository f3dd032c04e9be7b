// Paused processes and frozen machines, and the order in which they resume.
#ifndef BLOCKING_PAUSES_H
#define BLOCKING_PAUSES_H

#include "cluster/thread.h"

/** SIGSTOP and SIGCONT. */
void setStopped(Process *process, bool isStopped);
void setFrozen(Machine *machine, bool isFrozen);
/** False if any of its processes is running. */
bool isPaused(const Machine *machine);
/** How long to postpone a delivery; 0 means deliver now. */
u64 delayForPause(const Machine *from, Machine *to);

#endif
