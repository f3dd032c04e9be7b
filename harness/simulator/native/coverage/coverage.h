// Reports which functions the nodes' executables and their own libraries have entered; breakpoints.h finds that out.
#ifndef COVERAGE_COVERAGE_H
#define COVERAGE_COVERAGE_H

#include "cluster/thread.h"

/** A simulator that serves several runs accumulates their coverage. */
void enableCoverage(void);
bool isCoverageEnabled(void);
/** Call this for each of a node's system calls. Those after startup tell a store from the tools that prepare it. */
void countCallOfExecutable(const Thread *thread);
/**
 * Writes SUMMARY.coverage. Each executable or library has the line `executable NAME SOURCE CALLS`, and then `ENTERED FILE NAME` for
 * each of its functions, in order of address. Tabs separate the fields, and ENTERED is 0 or 1.
 */
void writeCoverage(const char *summaryPath);

#endif
