#include "busy-threads.h"

// After 100,000 calls the thread has rested for 2.4 s, after 250,000 for 15 s. Starts of real programs need fewer without a wait.
enum { FREE_CALLS = 20000, PACE = 100 * FREE_CALLS, FEWEST_BETWEEN_RESTS = 8 };
#define REST MILLISECONDS
#define SHORTEST_WAIT (200 * MICROSECONDS) // a wait for a descriptor that is ready takes less

void paceThread(Thread *thread) {
  Pace *pace = &thread->pace;
  if (pace->hasParked && now() >= pace->restsUntil + SHORTEST_WAIT) pace->calls = pace->nextRest = 0;
  pace->hasParked = false;
  pace->restsUntil = now();
  if (++pace->calls < FREE_CALLS || pace->calls < pace->nextRest) return;
  const u64 between = PACE / pace->calls;
  pace->nextRest = pace->calls + (between < FEWEST_BETWEEN_RESTS ? FEWEST_BETWEEN_RESTS : between);
  pace->restsUntil += REST;
  expectMoment(pace->restsUntil);
}

bool isResting(const Thread *thread) {
  return thread->pace.restsUntil > now();
}
