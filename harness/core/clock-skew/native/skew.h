// How far a wall clock is from the true time, as a function of the true time. Times are in nanoseconds.

#pragma once

// The sixth argument of the stub's own system calls, which must return the true time.
#define TRUE_TIME_MARK 0x464c544c

// One bit for each wall clock: CLOCK_REALTIME, CLOCK_REALTIME_COARSE, CLOCK_REALTIME_ALARM and CLOCK_TAI.
#define WALL_CLOCKS ((1 << 0) | (1 << 5) | (1 << 8) | (1 << 11))

#define SKEW_BYTES 56
#define NS_PER_SECOND 1000000000

#ifndef __ASSEMBLER__

#include <stdbool.h>
#include <stdint.h>

// The stubs depend on this layout. All zeros means no skew.
typedef struct {
  int64_t offset; // at the time `since`
  int64_t since;
  int64_t drift; // (rate - 1) * 2^32
  int64_t strobeFrom, strobeUntil, strobePeriod, strobeDelta;
} Skew;

_Static_assert(sizeof(Skew) == SKEW_BYTES, "the stubs depend on the size");

int64_t trueTime(void);

// The time that the clock shows at a true time. Defined in the stub, so it is the code that patched processes run.
int64_t skewedTime(int64_t time, const Skew *skew);

// The first true time from `now` on at which the clock shows `deadline` or later.
int64_t trueDeadline(int64_t deadline, int64_t now, const Skew *skew);

// Changes the rate without a jump.
void setRate(Skew *skew, double rate, int64_t now);

bool isSkewed(const Skew *skew);

#endif
