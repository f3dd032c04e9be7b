// The system calls that carry a wall-clock time past the vDSO: direct clock reads, whose results are skewed, and absolute deadlines
// (as in pthread_cond_timedwait), which are translated to the true time that the kernel uses.

#pragma once

#include <sys/types.h>

#include "arch.h"
#include "skew.h"

typedef struct {
  enum { NO_SYSCALL, CLOCK_READ, DEADLINE } kind;
  Registers entry;
} PendingSyscall;

// Makes these system calls stop for the tracer, in this process and its descendants. Returns false and sets errno on failure.
bool installSyscallFilter(void);

// Call it at a syscall stop or a seccomp stop. `pending` is NO_SYSCALL afterwards unless the call must also stop when it returns.
void handleSyscallStop(pid_t thread, bool isSeccompStop, int memory, PendingSyscall *pending, const Skew *skew);
