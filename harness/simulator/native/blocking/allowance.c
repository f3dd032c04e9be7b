#include "blocking/allowance.h"

#include "support/fail.h"

// In clock reads. The maximum is far more than starting a runtime takes.
enum { MAX_ALLOWANCE = 2000000, MIN_ALLOWANCE = 2000, COST_OF_CALL = 10 };
enum { CALLS_BEFORE_YIELDING = 2000 }; // without blocking
#define REAL_COST_OF_CALL (30 * MICROSECONDS)

int maxLoopSeconds = 10;

void refuseEndlessLoop(u64 duration) {
  const int longest = 3 * maxLoopSeconds;
  if (duration < (u64)longest * SECONDS) return;
  fail("client code has blocked the event loop for %d s; run with --env local to see which line", longest);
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
