#include "network/steps.h"

#include <signal.h>

#include "blocking/signals.h"
#include "disk/disk-calls.h"
#include "disk/disk.h"
#include "network/links.h"
#include "support/hash-table.h"
#include "support/per-run.h"

enum { EARLY_MESSAGES = 2 }; // after a quiet time, these are kinds of their own

typedef struct {
  u64 sentAt, sinceQuiet;
  size_t receivedSize; // 0: nothing has come the other way since the last message
} Exchange;

static PER_RUN Exchange exchanges[MAX_MACHINES][MAX_MACHINES];
static PER_RUN Table countsByKind;

static PER_RUN struct {
  u64 machines, quietTime, since;
  Process *listener;
} watch;

static PER_RUN struct {
  bool isPending, isUnsynced;
  u64 left;
  const Machine *awaitedDisk;
  u64 diskCallsBefore;
  const Machine *from, *to;
} stepAlarm;

void watchSteps(u64 watched, u64 quietTime, Process *listener) {
  if (watch.machines == 0) watch.since = now();
  watch.machines = watched;
  watch.quietTime = quietTime;
  watch.listener = listener;
}

void setStepAlarm(u64 delay) {
  stepAlarm.isPending = true;
  stepAlarm.left = delay;
  stepAlarm.awaitedDisk = stepAlarm.from = stepAlarm.to = NULL;
}

void setDiskAlarm(const Machine *machine) {
  stepAlarm.isPending = false;
  stepAlarm.awaitedDisk = machine;
  stepAlarm.diskCallsBefore = diskCallCount(machine);
  stepAlarm.from = stepAlarm.to = NULL;
}

static bool isWatched(const Machine *machine) {
  return (watch.machines >> machine->number & 1) != 0;
}

static void ring(const Machine *from, const Machine *to, bool isUnsynced) {
  stepAlarm.isPending = false;
  stepAlarm.awaitedDisk = NULL;
  stepAlarm.from = from;
  stepAlarm.to = to;
  stepAlarm.isUnsynced = isUnsynced;
  kill(watch.listener->pid, SIGWINCH);
  noticeSignal(watch.listener, NULL, SIGWINCH);
}

void checkDiskAlarm(void) {
  const Machine *machine = stepAlarm.awaitedDisk;
  if (machine == NULL || !isWatched(machine)) return;
  if (diskCallCount(machine) > stepAlarm.diskCallsBefore) ring(machine, machine, false);
}

static u64 magnitudeOf(size_t size) {
  return size == 0 ? 0 : 64 - (u64)__builtin_clzll(size);
}

/** Returns how many steps of this kind there have been. */
static u64 countStep(const Machine *from, const Machine *to, size_t size, u64 diskSites) {
  Exchange *exchange = &exchanges[from->number][to->number];
  if (now() - exchange->sentAt > watch.quietTime) exchange->sinceQuiet = 0;
  const u64 messages = magnitudeOf(size) << 16 | magnitudeOf(exchange->receivedSize) << 8 | exchange->sinceQuiet;
  if (exchange->sinceQuiet < EARLY_MESSAGES) exchange->sinceQuiet++;
  exchange->sentAt = now();
  exchange->receivedSize = 0;
  u64 *count = ensureRecord(&countsByKind, messages, diskSites, sizeof *count);
  return ++*count;
}

void noteStep(const Machine *from, const Machine *to, size_t size) {
  // A node that is cut off would be struck again for each attempt to reach its peers.
  if (from == to || !isWatched(from) || !isWatched(to) || isCut(from, to)) return;
  const u64 diskSites = takeDiskSites(from);
  const u64 count = countStep(from, to, size, diskSites);
  if (!stepAlarm.isPending) return;
  const u64 advance = (now() - watch.since) / count / countsByKind.count;
  if (advance < stepAlarm.left) {
    stepAlarm.left -= advance;
    return;
  }
  ring(from, to, diskSites != 0 && from->disk != NULL && hasUnsyncedChanges(from->disk));
}

void noteReceipt(const Machine *from, const Machine *to, size_t size) {
  exchanges[to->number][from->number].receivedSize = size;
}

void describeAlarmStep(Text *text) {
  if (stepAlarm.from == NULL) return;
  appendText(text, "%s %s %s", stepAlarm.from->name, stepAlarm.to->name, stepAlarm.isUnsynced ? "unsynced" : "synced");
  // The tap sends the same signal, so the controller may ask again.
  stepAlarm.from = stepAlarm.to = NULL;
}
