#include "scheduler/waiting-loops.h"

#include <signal.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

#include "scheduler/thread-state.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { MAX_ROUND = 5000, MAX_STEPS = 3 * MAX_ROUND }; // instructions

/** The general registers after each step. `borders` is the sequence's prefix function, as in Knuth-Morris-Pratt. */
static Registers steps[MAX_STEPS];
static int borders[MAX_STEPS], stepCount;

static bool isSame(int a, int b) {
  return memcmp(&steps[a], &steps[b], sizeof *steps) == 0;
}

/** The shortest period of the steps so far. */
static int period(void) {
  return stepCount - borders[stepCount - 1];
}

/** Returns false if something else stopped the thread. */
static bool singleStep(const Thread *thread, int *status) {
  siginfo_t cause;
  int stop;
  if (emulateUnsteppable(thread->tid)) return true;
  if (ptrace(PTRACE_SINGLESTEP, thread->tid, 0, 0) != 0) return false;
  awaitStop(thread->tid, &stop);
  const bool isStep = WIFSTOPPED(stop) && stop >> 8 == SIGTRAP &&
                      ptrace(PTRACE_GETSIGINFO, thread->tid, 0, &cause) == 0 && isEndOfStep(&cause);
  if (!isStep) *status = stop;
  return isStep;
}

static bool recordStep(const Thread *thread, int *status) {
  if (stepCount == MAX_STEPS || !singleStep(thread, status)) return false;
  const int last = stepCount++;
  steps[last] = readRegisters(thread);
  int border = last == 0 ? 0 : borders[last - 1];
  while (border > 0 && !isSame(border, last)) border = borders[border - 1];
  borders[last] = last > 0 && isSame(border, last) ? border + 1 : border;
  return period() <= MAX_ROUND;
}

/** Compares the rounds that begin at two steps, by the first step in which they differ. */
static bool isRoundBefore(int a, int b, int round) {
  for (int i = 0; i < round; i++) {
    const Registers *one = &steps[(a + i) % round], *other = &steps[(b + i) % round];
    if (programCounter(one) != programCounter(other)) return programCounter(one) < programCounter(other);
    const int order = memcmp(one, other, sizeof *one);
    if (order != 0) return order < 0;
  }
  return false;
}

/** Every round of a spin loop is identical, so the step that sorts first is the same wherever the thread was stopped. */
static bool stepToFirst(const Thread *thread, int round, int *status) {
  int first = 0;
  for (int i = 1; i < round; i++)
    if (isRoundBefore(i, first, round)) first = i;
  for (int at = (stepCount - 1) % round; at != first; at = (at + 1) % round)
    if (!singleStep(thread, status)) return false;
  return true;
}

// A computation may repeat its general registers while it advances in vector registers or in memory. Those are costly to
// compare, so that waits until the general registers have gone through the same round twice.
bool reachEndOfTurn(const Thread *thread, int *status) {
  int refuted = 0;
  bool hasStepFlag = false;
  for (stepCount = 0; recordStep(thread, status);) {
    if (!hasStepFlag && savedStepFlag(&steps[stepCount - 1])) { // the steps before this one do not recur
      hasStepFlag = true;
      stepCount = 0;
      continue;
    }
    const int round = period();
    if (round == refuted || stepCount < 2 * round) continue;
    const u64 before = hashOfState(thread);
    for (int i = 0; i < round; i++)
      if (!recordStep(thread, status)) return false;
    if (period() == round && hashOfState(thread) == before) return stepToFirst(thread, round, status);
    refuted = round;
  }
  return false;
}
