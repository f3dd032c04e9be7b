#include "cluster/clock.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/machine.h"
#include "cluster/vdso.h"
#include "support/fail.h"

enum { PAGE = MAX_PAGE_SIZE, PAGES_BEFORE_MACHINES = 2 };

volatile TimePage *virtualTime;
static char path[256];

void openClocks(const char *directory) {
  snprintf(path, sizeof path, "%s/time", directory);
  const size_t size = (size_t)(PAGES_BEFORE_MACHINES + MAX_MACHINES) * PAGE;
  const int file = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0777);
  if (file < 0 || fchmod(file, 0777) != 0 || ftruncate(file, (off_t)size) != 0) failCall(path);
  void *pages = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (pages == MAP_FAILED) failCall(path);
  close(file);
  virtualTime = pages;
  memcpy((char *)pages + PAGE, programCode(), programCodeSize());
  resetClocks();
}

void resetClocks(void) {
  virtualTime->now = virtualTime->nextDueAt = 0;
  for (int i = 0; i < MAX_MACHINES; i++) {
    *clockOfMachine(i) = (MachineClock){
        .wall = {WALL_START, 0, NORMAL_RATE},
        .monotonic = {UPTIME_AT_START, 0, NORMAL_RATE},
    };
  }
}

const char *clockFile(void) {
  return path;
}

u64 clockOffset(int machine) {
  return (u64)(PAGES_BEFORE_MACHINES + machine) * PAGE;
}

MachineClock *clockOfMachine(int machine) {
  return (MachineClock *)((char *)(uintptr_t)virtualTime + clockOffset(machine));
}

static const Dial *dialOf(const MachineClock *clock, int clockId) {
  return isWallClock(clockId) ? &clock->wall : &clock->monotonic;
}

u64 readClock(const MachineClock *clock, int clockId) {
  const Dial *dial = dialOf(clock, clockId);
  return DIAL_AT(*dial, now());
}

/** Rounds up, so that no wait ends early. */
static u64 inRealTime(u64 duration, u64 rate) {
  const unsigned __int128 moments = (((unsigned __int128)duration << 32) + rate - 1) / rate;
  return moments > FOREVER / 2 ? FOREVER / 2 : (u64)moments;
}

u64 momentOf(const MachineClock *clock, int clockId, u64 reading) {
  const u64 shown = readClock(clock, clockId);
  return reading <= shown ? now() : now() + inRealTime(reading - shown, dialOf(clock, clockId)->rate);
}

u64 momentAfter(const MachineClock *clock, u64 duration) {
  return now() + inRealTime(duration, clock->monotonic.rate);
}

void shiftWallClock(MachineClock *clock, int64_t byNanoseconds) {
  clock->wall.base += (u64)byNanoseconds;
}

void setRate(Dial *dial, double rate) {
  *dial = (Dial){DIAL_AT(*dial, now()), now(), (u64)(rate * (double)NORMAL_RATE)};
}
