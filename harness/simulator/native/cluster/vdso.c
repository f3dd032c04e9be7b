#include "cluster/vdso.h"

#include <errno.h>
#include <string.h>
#include <sys/syscall.h>

#include "cluster/clock.h"

// This code is copied to another address, so it must have no calls, global data or sanitizer instrumentation.
#define IN_PROGRAMS                                                                               \
  __attribute__((section("programs"), noinline, used, no_sanitize_address, no_sanitize_undefined, \
                 optimize("O2", "no-stack-protector")))
#define CLOCKS (*(const volatile MachineClock *)CLOCKS_PAGE)

/** A thread that makes no system call may overrun another's deadline by up to 2^OVERRUN_BITS nanoseconds. */
enum { OVERRUN_BITS = 20 };
enum { COST_OF_READ = 100 }; // nanoseconds

/** Each clock read on a node advances time, so that loops that poll the clock terminate. */
static inline __attribute__((always_inline)) u64 tick(void) {
  volatile TimePage *const time = (volatile TimePage *)TIME_PAGE;
  if (time->controllerReads > NO_READS_LEFT) {
    time->controllerReads--;
    return time->now;
  }
  if (time->controllerReads == NODE_IS_RUNNING) time->now += COST_OF_READ;
  const bool isOverdue = time->now >> OVERRUN_BITS > time->nextDueAt >> OVERRUN_BITS;
  if (time->controllerReads == NO_READS_LEFT || isOverdue || time->now > time->restAt)
    CALL_WITHOUT_ARGUMENTS(SYS_sched_yield);
  return time->now;
}

IN_PROGRAMS static long clockGettime(int id, u64 *to) {
  if (!isWallClock(id) && !isMonotonicClock(id)) return callWithTwoArguments(SYS_clock_gettime, id, (long)to);
  const u64 t = tick();
  const u64 shown = isWallClock(id) ? DIAL_AT(CLOCKS.wall, t) : DIAL_AT(CLOCKS.monotonic, t);
  to[0] = shown / SECONDS;
  to[1] = shown % SECONDS;
  return 0;
}

IN_PROGRAMS static long getTimeOfDay(u64 *to, const void *zone) {
  (void)zone;
  const u64 t = tick();
  const u64 shown = DIAL_AT(CLOCKS.wall, t);
  if (to) {
    to[0] = shown / SECONDS;
    to[1] = shown % SECONDS / MICROSECONDS;
  }
  return 0;
}

IN_PROGRAMS static long timeInSeconds(u64 *to) {
  const u64 t = tick();
  const u64 shown = DIAL_AT(CLOCKS.wall, t) / SECONDS;
  if (to) *to = shown;
  return (long)shown;
}

IN_PROGRAMS static long getCpu(unsigned *cpu, unsigned *node) {
  if (cpu) *cpu = 0;
  if (node) *node = 0;
  return 0;
}

// Returns ENOSYS, so that the caller falls back on the system call, where the simulator supplies random numbers.
IN_PROGRAMS static long notImplemented(void) {
  return -ENOSYS;
}

extern const char __start_programs[], __stop_programs[];

const char *programCode(void) {
  return __start_programs;
}

u64 programCodeSize(void) {
  return (u64)(__stop_programs - __start_programs);
}

u64 replacementOf(const char *vdsoFunction) {
  const struct {
    const char *name;
    const void *code;
  } replacements[] = {
      {"__vdso_clock_gettime", (const void *)clockGettime}, {"__vdso_gettimeofday", (const void *)getTimeOfDay},
      {"__vdso_time", (const void *)timeInSeconds},         {"__vdso_getcpu", (const void *)getCpu},
      {"__vdso_getrandom", (const void *)notImplemented},
      // arm64
      {"__kernel_clock_gettime", (const void *)clockGettime}, {"__kernel_gettimeofday", (const void *)getTimeOfDay},
      {"__kernel_getrandom", (const void *)notImplemented},
  };
  for (size_t i = 0; i < sizeof replacements / sizeof *replacements; i++) {
    if (strcmp(vdsoFunction, replacements[i].name) == 0)
      return CODE_PAGE + (u64)((const char *)replacements[i].code - __start_programs);
  }
  return 0;
}
