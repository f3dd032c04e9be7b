// Breakpoints at the start of the store's functions, each removed when it is hit. They serve coverage and rare-code.h.
// Unless the thread is held, a hit takes no simulated time and does not end its turn, so the run is the same with and without
// coverage.
#ifndef COVERAGE_BREAKPOINTS_H
#define COVERAGE_BREAKPOINTS_H

#include "cluster/thread.h"

/** Call this at the end of `exec`, after all other changes to the code. */
void setBreakpoints(Thread *thread);
/** Call this when `size` bytes of a file's code at `offset` have been mapped at `start`, after all other changes to them. */
void setLibraryBreakpoints(Thread *thread, int descriptor, u64 offset, u64 start, u64 size);
/** Keeps breakpoints on rare functions for the rest of the run. */
void watchRareFunctions(void);

typedef enum { NO_HIT, PASSING_HIT, HOLDING_HIT } Hit;

/** Records the hit if the `waitpid` status is one. The thread can resume only after `removeBreakpoint`. */
Hit noticeBreakpoint(Thread *thread, int status);
void removeBreakpoint(const Thread *thread);

/** For others that set breakpoints: what the process has at this address apart from ours. `current` is what it has now. */
Opcode opcodeUnderBreakpoint(const Process *process, u64 address, Opcode current);
/** Whether they must leave a breakpoint at this address, because the run depends on it. */
bool needsBreakpoint(const Process *process, u64 address);

#endif
