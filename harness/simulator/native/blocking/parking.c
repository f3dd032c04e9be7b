#include "blocking/parking.h"

#include "blocking/busy-threads.h"
#include "blocking/go-runtime.h"
#include "tracing/tracee.h"

Thread *running, *pinned;
static u64 waits;

void park(Thread *thread, State state, u64 deadline, void (*atDeadline)(Thread *)) {
  thread->state = state;
  thread->deadline = deadline;
  thread->atDeadline = atDeadline;
  thread->waitOrder = ++waits;
  thread->pace.hasParked = true;
  expectDeadline(thread, deadline);
  alertMonitor(thread);
}

void wake(Thread *thread, long result) {
  returnBorrowed(thread);
  answerCall(thread, result);
  thread->state = RUNNABLE;
}

void wakeToRepeat(Thread *thread) {
  thread->kept.call = thread->call;
  thread->kept.deadline = thread->deadline;
  thread->kept.written = thread->written;
  returnBorrowed(thread);
  repeatCall(thread);
  thread->state = RUNNABLE;
}

bool canRun(const Thread *thread) {
  return thread->state == RUNNABLE && !isHeld(thread) && !isResting(thread);
}

bool canRunOnNode(const Thread *thread) {
  return canRun(thread) && !isOnController(thread);
}

bool canAnyNodeRun(void) {
  for (int i = 0; i < threadCount; i++)
    if (canRunOnNode(threads[i])) return true;
  return false;
}

static bool isParked(const Thread *thread) {
  return thread->state >= ON_FUTEX && thread->state <= ON_SIGNAL;
}

bool hasPendingTimeout(const Thread *thread) {
  return isParked(thread) && thread->state != ON_DISK && thread->deadline > now() && thread->deadline < FOREVER / 2;
}

static bool isWaiting(const Thread *thread) {
  return isParked(thread) && !isHeld(thread);
}

u64 nextDeadline(Party party) {
  u64 next = FOREVER;
  for (int i = 0; i < threadCount; i++) {
    const Thread *thread = threads[i];
    if (partyOf(thread) != party) continue;
    if (isWaiting(thread) && thread->deadline < next) next = thread->deadline;
    if (isResting(thread) && thread->pace.restsUntil < next) next = thread->pace.restsUntil;
  }
  return next;
}

void wakeDueThreads(Party party) {
  for (int i = 0; i < threadCount; i++) {
    Thread *thread = threads[i];
    if (isWaiting(thread) && thread->deadline <= now() && partyOf(thread) == party) thread->atDeadline(thread);
  }
}
