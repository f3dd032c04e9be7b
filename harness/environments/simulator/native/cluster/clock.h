// Virtual time, and what the clocks of the machines show of it.
#ifndef CLUSTER_CLOCK_H
#define CLUSTER_CLOCK_H

#include <stdbool.h>
#include <time.h>

#include "support/random.h"

#define MICROSECONDS 1000ull
#define MILLISECONDS 1000000ull
#define SECONDS 1000000000ull
#define FOREVER UINT64_MAX

/** The start of every run, in nanoseconds since 1970. */
#define WALL_START (1700000000ull * SECONDS)
/** The machines have run for so long before. */
#define UPTIME_AT_START (1000ull * SECONDS)
/** The time that a reboot takes before processes start. */
#define UPTIME_AFTER_BOOT (10ull * SECONDS)

/** A clock that showed `base` at the moment `since`, and goes at `rate`: 1 << 32 is right. */
typedef struct {
  u64 base, since, rate;
} Dial;

/** What the clocks of a machine show. It lies in a page that the machine's programs can read. */
typedef struct {
  Dial wall, monotonic;
} MachineClock;

#define NORMAL_RATE (1ull << 32)
#define DIAL_AT(dial, moment) ((dial).base + (u64)(((unsigned __int128)((moment) - (dial).since) * (dial).rate) >> 32))

/** The time, the next moment at which something is due, and that at which the running thread has to rest. Programs that
 * go on without calls give up their turn at these. */
extern volatile u64 *virtualTime;

/** Virtual nanoseconds since the start of the run. */
static inline u64 now(void) {
  return *virtualTime;
}
static inline void passTime(u64 nanoseconds) {
  *virtualTime += nanoseconds;
}
static inline void expectMoment(u64 moment) {
  if (moment < virtualTime[1]) virtualTime[1] = moment;
}

/** Negative times become 0, and very large ones are capped so that sums cannot overflow. */
static inline u64 nanosecondsOf(struct timespec time) {
  const u64 maxSeconds = FOREVER / SECONDS / 4;
  if (time.tv_sec < 0) return 0;
  return ((u64)time.tv_sec > maxSeconds ? maxSeconds : (u64)time.tv_sec) * SECONDS + (u64)time.tv_nsec;
}
static inline struct timespec timespecOf(u64 nanoseconds) {
  return (struct timespec){(time_t)(nanoseconds / SECONDS), (long)(nanoseconds % SECONDS)};
}

/** Makes the file below `folder` that all programs map. */
void openClocks(const char *folder);
const char *clockFile(void);
/** Where a machine's clock lies in that file. */
u64 clockOffset(int machine);
MachineClock *clockOfMachine(int machine);

u64 readClock(const MachineClock *clock, int clockId);
/** The moment at which a clock shows `reading`; now, if that is past. */
u64 momentOf(const MachineClock *clock, int clockId, u64 reading);
/** The moment at which `duration` has passed on the machine's monotonic clock, which drives its timers. */
u64 momentAfter(const MachineClock *clock, u64 duration);
void shiftWallClock(MachineClock *clock, int64_t byNanoseconds);
void setRate(Dial *dial, double rate);

#endif
