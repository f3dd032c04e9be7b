#include "cluster/moments.h"

#include "support/per-run.h"

enum { MAX_KEPT = 256 };

static PER_RUN struct {
  Moment moment;
  u64 time;
  bool isDue;
} recent[MAX_KEPT];
static PER_RUN u64 noted, announced, described;

static PER_RUN struct {
  u64 machines;
  unsigned kinds;
  Process *listener;
  bool hasNews;
} watch;

void watchMoments(u64 machineSet, unsigned kinds, Process *listener) {
  watch.machines = machineSet;
  watch.kinds = kinds;
  watch.listener = listener;
}

bool isMomentListener(const Process *process) {
  return process == watch.listener;
}

bool isMomentWatched(MomentKind kind, const Machine *from) {
  return (watch.machines >> from->number & 1) != 0 && (watch.kinds >> kind & 1) != 0;
}

void noteMoment(Moment moment) {
  const bool isWatched = isMomentWatched(moment.kind, moment.from);
  recent[noted % MAX_KEPT].moment = moment;
  recent[noted % MAX_KEPT].time = now();
  recent[noted++ % MAX_KEPT].isDue = isWatched;
  watch.hasNews |= isWatched;
}

bool hasNewMoments(void) {
  return announced < noted;
}

Process *takeMomentListener(void) {
  Process *listener = watch.hasNews ? watch.listener : NULL;
  announced = noted;
  watch.hasNews = false;
  return listener;
}

static bool isPresent(u64 number) {
  return number < noted && number + MAX_KEPT >= noted && recent[number % MAX_KEPT].time == now();
}

void describeMoments(Text *text) {
  for (; described < noted; described++) {
    if (!isPresent(described) || !recent[described % MAX_KEPT].isDue) continue;
    const Moment *moment = &recent[described % MAX_KEPT].moment;
    appendText(text, "%llu %d %s %s %zu %llx %d %d %d\n", (unsigned long long)described, (int)moment->kind,
               moment->from->name, moment->to->name, moment->size, (unsigned long long)moment->diskSites,
               moment->isUnsynced, moment->isResponse, moment->isCut);
  }
}

struct Fate *fateAtMoment(u64 number) {
  return isPresent(number) ? recent[number % MAX_KEPT].moment.fate : NULL;
}
