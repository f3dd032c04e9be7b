#include "scheduler/waiting-loops.h"

#include <signal.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

#include "support/posix.h"
#include "tracing/tracee.h"

enum { MAX_ROUND = 5000 }; // instructions

/** Single-steps the thread. Returns false if something else stopped it. */
static bool stepOver(const Thread *thread, Registers *registers, int *status) {
  siginfo_t cause;
  int stop;
  if (ptrace(PTRACE_SINGLESTEP, thread->tid, 0, 0) != 0) return false;
  awaitStop(thread->tid, &stop);
  // TRAP_BRKPT: over a system call that the kernel answers. A breakpoint has another code.
  const bool isStep = WIFSTOPPED(stop) && stop >> 8 == SIGTRAP &&
                      ptrace(PTRACE_GETSIGINFO, thread->tid, 0, &cause) == 0 &&
                      (cause.si_code == TRAP_TRACE || cause.si_code == TRAP_BRKPT);
  if (!isStep) *status = stop;
  *registers = readRegisters(thread);
  return isStep;
}

static bool isSame(const Registers *a, const Registers *b) {
  return memcmp(a, b, sizeof *a) == 0;
}

static bool isBefore(const Registers *a, const Registers *b) {
  return a->rip != b->rip ? a->rip < b->rip : memcmp(a, b, sizeof *a) < 0;
}

// Every iteration of a spin loop is identical, including the registers. Its lowest instruction address is therefore the
// same in every run, wherever the thread was stopped.
bool reachEndOfTurn(const Thread *thread, int *status) {
  Registers start, current;
  if (!stepOver(thread, &start, status)) return false;
  Registers first = start;
  int count = 0;
  do {
    if (!stepOver(thread, &current, status) || ++count > MAX_ROUND) return false;
    if (isBefore(&current, &first)) first = current;
  } while (!isSame(&current, &start));
  for (; !isSame(&current, &first); count--)
    if (count == 0 || !stepOver(thread, &current, status)) return false;
  return true;
}
