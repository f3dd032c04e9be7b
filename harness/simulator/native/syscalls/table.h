// The system call table, which says whether the kernel executes a call, the simulator handles it, or it is fatal.
#ifndef SYSCALLS_TABLE_H
#define SYSCALLS_TABLE_H

#include "cluster/thread.h"

/** How many calls the nodes have made. */
extern u64 callCount;

void prepareCalls(void);
/** Called in the first process just before exec. From then on, all calls are trapped unless known to be harmless. */
void installFilter(void);
/** Handles a trapped call before the kernel executes it. */
void handleCall(Thread *thread);
const char *callName(long number);

#endif
