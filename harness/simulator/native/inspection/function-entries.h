// Journals which functions a process enters during a period. A reply is often sent after the code that decided it has
// returned, so that code is on no stack. Each function has a breakpoint that fires at most once per turn.
#ifndef INSPECTION_FUNCTION_ENTRIES_H
#define INSPECTION_FUNCTION_ENTRIES_H

#include "cluster/thread.h"

/** `file` has the functions' addresses, in ascending order. The periods of one process must not overlap. */
void requestWatch(const char *node, int process, u64 from, u64 to, const char *file);
/** Sets and removes breakpoints. Call it between turns. */
void updateWatches(void);
/** At a SIGTRAP. Returns true if it was one of these breakpoints, and the thread can resume. */
bool passFunctionEntry(Thread *thread);

#endif
