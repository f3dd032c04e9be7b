#include "scheduler/waiting-loops.h"

#include <signal.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

#include "support/posix.h"
#include "tracing/tracee.h"

enum { MAX_ROUND = 5000 }; // instructions

/** Returns false if something else stopped the thread. */
static bool singleStep(const Thread *thread, int *status) {
  siginfo_t cause;
  int stop;
  if (ptrace(PTRACE_SINGLESTEP, thread->tid, 0, 0) != 0) return false;
  awaitStop(thread->tid, &stop);
  const bool isStep = WIFSTOPPED(stop) && stop >> 8 == SIGTRAP &&
                      ptrace(PTRACE_GETSIGINFO, thread->tid, 0, &cause) == 0 && isEndOfStep(&cause);
  if (!isStep) *status = stop;
  return isStep;
}

static bool stepOver(const Thread *thread, Registers *registers, int *status) {
  if (!emulateUnsteppable(thread->tid) && !singleStep(thread, status)) return false;
  *registers = readRegisters(thread);
  return true;
}

static bool isSame(const Registers *a, const Registers *b) {
  return memcmp(a, b, sizeof *a) == 0;
}

static bool isBefore(const Registers *a, const Registers *b) {
  return programCounter(a) != programCounter(b) ? programCounter(a) < programCounter(b) : memcmp(a, b, sizeof *a) < 0;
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
