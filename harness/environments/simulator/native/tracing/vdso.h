// Code that runs inside the programs, in place of the functions of the kernel's vDSO: time without a system call.
#ifndef TRACING_VDSO_H
#define TRACING_VDSO_H

#include <stdbool.h>

#include "support/random.h"

/** Where the programs find the time, their machine's clocks, and this code: one page each. */
#define TIME_PAGE 0x10000000000ull
#define CLOCKS_PAGE (TIME_PAGE + 4096)
#define CODE_PAGE (TIME_PAGE + 8192)

#define isWallClock(id) ((id) == 0 || (id) == 5 || (id) == 8 || (id) == 11)
/** Processor time of the process or the thread; negative: that of another one. */
#define isCpuClock(id) ((id) == 2 || (id) == 3 || (id) < 0)

const char *programCode(void);
u64 programCodeSize(void);
/** The address in the programs of the code that replaces a function of the vDSO; 0: it stays. */
u64 replacementOf(const char *vdsoFunction);

#endif
