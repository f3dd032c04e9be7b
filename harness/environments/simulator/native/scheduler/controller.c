#include "scheduler/controller.h"

#include "network/tcp.h"
#include "scheduler/busy-threads.h"
#include "scheduler/scheduler.h"
#include "syscalls/poll.h"

// In clock reads. The maximum is far more than starting a runtime takes.
enum { MAX_ALLOWANCE = 2000000, MIN_ALLOWANCE = 2000, COST_OF_CALL = 10 };
enum { CALLS_BEFORE_YIELDING = 2000 }; // without blocking
#define REAL_COST_OF_CALL (30 * MICROSECONDS)

static bool isReady(const Thread *thread) {
  return isOnController(thread) && canRun(thread);
}

/**
 * Older threads come first. A runtime starts its garbage collector's threads before those that do I/O, so a collection
 * does not change the order in which I/O completes.
 */
static Thread *choose(Thread *last) {
  int first = 0;
  if (last != NULL && isReady(last) && !last->yields) return last;
  if (last != NULL && last->yields) {
    last->yields = false;
    while (first < threadCount && threads[first++] != last) continue;
  }
  for (int i = 0; i < threadCount; i++)
    if (isReady(threads[(first + i) % threadCount])) return threads[(first + i) % threadCount];
  return NULL;
}

Thread *nextControllerThread(Thread *last) {
  Thread *next = choose(last);
  if (next != NULL) return next;
  wakeDueThreads(CONTROLLER);
  checkDescriptors(CONTROLLER);
  if ((next = choose(NULL)) != NULL) return next;
  // Messages leave together at the end, so that the order of the writes does not matter.
  if (collectMessages(CONTROLLER)) checkDescriptors(CONTROLLER);
  return choose(NULL);
}

u64 nextControllerMoment(void) {
  return nextDeadline(CONTROLLER);
}

u64 beginControllerTurn(Thread *thread) {
  Allowance *allowance = &thread->process->allowance;
  if (thread->pace.hasParked) thread->pace.busyTime = 0;
  thread->pace.hasParked = false;
  if (allowance->size == 0) *allowance = (Allowance){MAX_ALLOWANCE, MAX_ALLOWANCE, now()};
  if (allowance->moment == now()) return allowance->left;
  // A process that has spun is likely to spin again, so its allowance recovers slowly.
  const u64 size = allowance->left == 0 ? MIN_ALLOWANCE : allowance->size + allowance->size / 8;
  allowance->size = allowance->left = size < MAX_ALLOWANCE ? size : MAX_ALLOWANCE;
  allowance->moment = now();
  return allowance->left;
}

void endControllerTurn(Thread *thread, u64 clockReadsLeft) {
  thread->process->allowance.left = clockReadsLeft;
}

void chargeControllerCall(Thread *thread) {
  Allowance *allowance = &thread->process->allowance;
  allowance->left -= allowance->left < COST_OF_CALL ? allowance->left : COST_OF_CALL;
  if (allowance->left == 0) thread->pace.restsUntil = (now() / MILLISECONDS + 1) * MILLISECONDS;
  thread->pace.busyTime += allowance->left == 0 ? MILLISECONDS : REAL_COST_OF_CALL;
  // It may be polling for the work of another thread, as V8 does for its concurrent marker.
  if (thread->pace.busyTime >= CALLS_BEFORE_YIELDING * REAL_COST_OF_CALL) thread->yields = true;
  if (isController(thread)) refuseEndlessLoop(thread->pace.busyTime);
}

bool canOtherControllerThreadRun(const Thread *thread) {
  for (int i = 0; i < threadCount; i++)
    if (threads[i] != thread && isReady(threads[i])) return true;
  return false;
}
