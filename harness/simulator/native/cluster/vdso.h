// Code that runs inside tracees in place of the kernel's vDSO functions, to read the time without a system call.
#ifndef CLUSTER_VDSO_H
#define CLUSTER_VDSO_H

#include <stdbool.h>

#include "arch/arch.h"

/** Where tracees map the time, their machine's clocks and this code, one page each. */
#define TIME_PAGE UNUSED_ADDRESS
#define CLOCKS_PAGE (TIME_PAGE + MAX_PAGE_SIZE)
#define CODE_PAGE (TIME_PAGE + 2 * MAX_PAGE_SIZE)

#define isWallClock(id) ((id) == 0 || (id) == 5 || (id) == 8 || (id) == 11)
#define isMonotonicClock(id) ((id) == 1 || (id) == 4 || (id) == 6 || (id) == 7 || (id) == 9)
/** Process or thread CPU time. A negative ID refers to another process or thread. */
#define isCpuClock(id) ((id) == 2 || (id) == 3 || (id) < 0)

const char *programCode(void);
u64 programCodeSize(void);
/** The address in tracees of a vDSO function's replacement, or 0 if it is not replaced. */
u64 replacementOf(const char *vdsoFunction);

#endif
