// Records which functions the nodes' executables and their own libraries enter, with a breakpoint at each that is removed
// when it is first hit. A hit takes no simulated time and does not end the thread's turn, so the run is the same with and
// without coverage.
#ifndef COVERAGE_COVERAGE_H
#define COVERAGE_COVERAGE_H

#include "cluster/thread.h"

/** A simulator that serves several runs accumulates their coverage. */
void enableCoverage(void);
/** Call this at the end of `exec`, after all other changes to the code. */
void setBreakpoints(Thread *thread);
/** Call this when `size` bytes of a file's code at `offset` have been mapped at `start`, after all other changes to them. */
void setLibraryBreakpoints(Thread *thread, int descriptor, u64 offset, u64 start, u64 size);
/** Returns true if the `waitpid` status is a hit. The thread can then resume as if it had not stopped. */
bool passBreakpoint(const Thread *thread, int status);
/** Call this for each of a node's system calls. The counts tell a store from the tools that start it. */
void countCallOfExecutable(const Thread *thread);
/**
 * Writes SUMMARY.coverage. Each executable or library has the line `executable NAME SOURCE CALLS`, and then `ENTERED FILE NAME` for
 * each of its functions, in order of address. Tabs separate the fields, and ENTERED is 0 or 1.
 */
void writeCoverage(const char *summaryPath);

#endif
