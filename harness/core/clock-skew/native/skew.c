#include "skew.h"

#include <string.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static const double driftScale = 4294967296.0;

int64_t trueTime(void) {
  struct timespec now;
  syscall(SYS_clock_gettime, (long)CLOCK_REALTIME, &now, 0L, 0L, 0L, (long)TRUE_TIME_MARK);
  return now.tv_sec * NS_PER_SECOND + now.tv_nsec;
}

static int64_t timeWithoutStrobe(int64_t time, const Skew *skew) {
  return skewedTime(time, &(Skew){.offset = skew->offset, .since = skew->since, .drift = skew->drift});
}

static int64_t deadlineWithoutStrobe(int64_t deadline, int64_t now, const Skew *skew) {
  double wait = (double)(deadline - timeWithoutStrobe(now, skew)) / (1 + skew->drift / driftScale);
  if (wait <= 0) return now;
  return wait < (double)(INT64_MAX / 2) ? now + (int64_t)wait + 1 : INT64_MAX;
}

int64_t trueDeadline(int64_t deadline, int64_t now, const Skew *skew) {
  int64_t steady = deadlineWithoutStrobe(deadline, now, skew);
  if (now >= skew->strobeUntil || skew->strobeDelta <= 0) return steady;
  // A strobe may reach the deadline earlier, in one of the even periods, when the clock is ahead.
  int64_t early = deadlineWithoutStrobe(deadline - skew->strobeDelta, now, skew);
  if (early >= skew->strobeUntil) return steady;
  int64_t period = (early - skew->strobeFrom) / skew->strobePeriod;
  if (period % 2 == 1) early = skew->strobeFrom + (period + 1) * skew->strobePeriod;
  return early < skew->strobeUntil && early < steady ? early : steady;
}

void setRate(Skew *skew, double rate, int64_t now) {
  skew->offset = timeWithoutStrobe(now, skew) - now;
  skew->since = now;
  skew->drift = (int64_t)((rate - 1) * driftScale);
}

bool isSkewed(const Skew *skew) { return memcmp(skew, &(Skew){0}, sizeof *skew) != 0; }
