// Virtual time, and each machine's clocks.
#ifndef CLUSTER_CLOCK_H
#define CLUSTER_CLOCK_H

#include <stdbool.h>
#include <sys/time.h>
#include <time.h>

#include "support/random.h"

#define MICROSECONDS 1000ull
#define MILLISECONDS 1000000ull
#define SECONDS 1000000000ull
#define CLOCK_TICK (10 * MILLISECONDS) // the unit of `times` and of /proc
#define FOREVER UINT64_MAX

/** The start of every run, in nanoseconds since 1970. */
#define WALL_START (1700000000ull * SECONDS)
/** The uptime of every machine at the start of a run. */
#define UPTIME_AT_START (1000ull * SECONDS)
/** The time that a reboot takes before processes start. */
#define UPTIME_AFTER_BOOT (10ull * SECONDS)

/** A clock that read `base` at virtual time `since` and runs at `rate`, in fixed point: 1 << 32 is normal. */
typedef struct {
  u64 base, since, rate;
} Dial;

/** A machine's clocks. They are stored in a page that the machine's processes can read. */
typedef struct {
  Dial wall, monotonic;
} MachineClock;

#define NORMAL_RATE (1ull << 32)
#define DIAL_AT(dial, moment) ((dial).base + (u64)(((unsigned __int128)((moment) - (dial).since) * (dial).rate) >> 32))

enum { NODE_IS_RUNNING = 0, NO_READS_LEFT = 1 };

/** Shared with all processes. A node's thread that only reads the clock yields when it reaches either deadline. */
typedef struct {
  u64 now;
  u64 nextDueAt; // the nodes' next event or timeout
  u64 restAt;    // when the running thread must rest
  /** NODE_IS_RUNNING, or NO_READS_LEFT plus the clock reads that the controller's running thread has left. */
  u64 controllerReads;
} TimePage;

extern volatile TimePage *virtualTime;

/** Virtual nanoseconds since the start of the run. */
static inline u64 now(void) {
  return virtualTime->now;
}
static inline void passTime(u64 nanoseconds) {
  virtualTime->now += nanoseconds;
}
static inline void expectMoment(u64 moment) {
  if (moment < virtualTime->nextDueAt) virtualTime->nextDueAt = moment;
}

/** Negative times become 0, and very large ones are capped so that sums cannot overflow. */
static inline u64 nanosecondsOf(struct timespec time) {
  const u64 maxSeconds = FOREVER / SECONDS / 4;
  if (time.tv_sec < 0) return 0;
  return ((u64)time.tv_sec > maxSeconds ? maxSeconds : (u64)time.tv_sec) * SECONDS + (u64)time.tv_nsec;
}
static inline bool isValidTime(struct timespec time) {
  return time.tv_sec >= 0 && (u64)time.tv_nsec < SECONDS;
}
static inline struct timeval timevalOf(u64 nanoseconds) {
  return (struct timeval){(time_t)(nanoseconds / SECONDS), (suseconds_t)(nanoseconds % SECONDS / MICROSECONDS)};
}
static inline struct timespec timespecOf(u64 nanoseconds) {
  return (struct timespec){(time_t)(nanoseconds / SECONDS), (long)(nanoseconds % SECONDS)};
}

/** Creates the clock file in `directory`, which all processes map. */
void openClocks(const char *directory);
/** Sets the time and all clocks to the start of a run. */
void resetClocks(void);
const char *clockFile(void);
/** The offset of a machine's clock in that file. */
u64 clockOffset(int machine);
MachineClock *clockOfMachine(int machine);

u64 readClock(const MachineClock *clock, int clockId);
/** The virtual time at which a clock reaches `reading`, or now if it already has. */
u64 momentOf(const MachineClock *clock, int clockId, u64 reading);
/** The moment at which `duration` has passed on the machine's monotonic clock, which drives its timers. */
u64 momentAfter(const MachineClock *clock, u64 duration);
void shiftWallClock(MachineClock *clock, int64_t byNanoseconds);
void setRate(Dial *dial, double rate);

#endif
