#include "blocking/busy-threads.h"

#include "cluster/cpu-time.h"

// 20,000 calls are free. After 100,000 the thread has rested for 2.4 s, after 250,000 for 15 s.
#define FREE_TIME (10 * MILLISECONDS)
#define FIRST_SLICE (50 * MICROSECONDS)
#define MIN_SLICE (4 * MICROSECONDS)
#define REST MILLISECONDS
// Detecting a loop without system calls takes about 40 ms of real time.
#define MIN_LOOP_REST (3 * MILLISECONDS)
#define MAX_LOOP_REST (24 * MILLISECONDS)
// A thread that keeps yielding waits for another one, or for time to pass. Its rests double.
#define FIRST_YIELD_REST (8 * MICROSECONDS)
enum { FREE_YIELDS = 2, MAX_YIELD_DOUBLINGS = 6 };
enum { WAIT_PER_BUSY_TIME = 16 }; // waiting this many times as long cancels busy time

/** The virtual time between two rests. */
static u64 sliceOf(const Pace *pace) {
  if (pace->busyTime < FREE_TIME) return pace->sinceRest + FREE_TIME - pace->busyTime;
  const u64 slice = FIRST_SLICE * FREE_TIME / pace->busyTime;
  return slice < MIN_SLICE ? MIN_SLICE : slice;
}

static void rest(Thread *thread, u64 duration) {
  chargeCpuTime(thread, duration);
  thread->pace.sinceRest = 0;
  thread->pace.restsUntil = now() + duration;
  expectDeadline(thread, thread->pace.restsUntil);
}

u64 beginTurn(Thread *thread) {
  Pace *pace = &thread->pace;
  const u64 waitsSince = pace->restsUntil > pace->countedUntil ? pace->restsUntil : pace->countedUntil;
  if (pace->hasParked && now() > waitsSince) {
    const u64 relief = (now() - waitsSince) / WAIT_PER_BUSY_TIME;
    pace->busyTime -= relief < pace->busyTime ? relief : pace->busyTime;
  }
  pace->hasParked = false;
  pace->countedUntil = now();
  const u64 slice = sliceOf(pace);
  return now() + (slice > pace->sinceRest ? slice - pace->sinceRest : 0);
}

void paceThread(Thread *thread, bool isYield) {
  Pace *pace = &thread->pace;
  pace->busyTime += now() - pace->countedUntil;
  pace->sinceRest += now() - pace->countedUntil;
  pace->countedUntil = now();
  // Otherwise it would retake a lock, such as Python's GIL, before the threads that it has woken.
  if (pace->busyTime >= FREE_TIME) thread->yields = true;
  pace->yieldCount = isYield ? pace->yieldCount + 1 : 0;
  if (pace->sinceRest >= sliceOf(pace)) {
    rest(thread, REST);
  } else if (pace->yieldCount > FREE_YIELDS) {
    const unsigned doublings = pace->yieldCount - FREE_YIELDS - 1;
    rest(thread, FIRST_YIELD_REST << (doublings < MAX_YIELD_DOUBLINGS ? doublings : MAX_YIELD_DOUBLINGS));
  }
}

void restAfterLoop(Thread *thread) {
  Pace *pace = &thread->pace;
  pace->busyTime += MIN_LOOP_REST;
  rest(thread, pace->busyTime < MAX_LOOP_REST ? pace->busyTime : MAX_LOOP_REST);
}

bool isResting(const Thread *thread) {
  return thread->pace.restsUntil > now();
}
