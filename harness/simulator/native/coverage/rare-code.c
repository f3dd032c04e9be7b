#include "coverage/rare-code.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "cluster/trace.h"
#include "support/hash-table.h"
#include "support/per-run.h"
#include "tracing/buffers.h"
#include "tracing/tracee.h"

#define RARE_PERIOD SECONDS                // a rare place has FREE_VISITS, and one more in each such period
#define LEARNING_TIME (300 * MILLISECONDS) // until the busiest places are known to be common
#define CATCH_TIME (10 * MILLISECONDS) // longer than the controller needs to notice
/** A thread is held at every second place for this long, and for longer at fewer, so that it still gets through a burst. */
#define SHORT_DELAY (40 * MILLISECONDS)
enum { FREE_VISITS = 3, KEPT_HOLDS = 8, MAX_NAME = 200 };

typedef struct {
  const Machine *machine;
  const char *kind; // `log`, or the source of a function table
  char name[MAX_NAME];
} Hold;

typedef struct {
  Hold latest[KEPT_HOLDS];
  int count;
} Holds;

typedef struct {
  u64 delay;
  Stream stream;
  Holds holds;
} Delays;

typedef struct {
  u64 visits;
  bool isCommon;
} Place;

static PER_RUN u64 countingSince; // 0: no fault needs rare code
static PER_RUN Table places;
static PER_RUN Delays delays[MAX_MACHINES];
static PER_RUN struct {
  u64 machineSet;
  unsigned placesLeft;
  Holds holds;
} pendingCatch;

bool beginCountingVisits(void) {
  if (countingSince != 0) return false;
  countingSince = now();
  return true;
}

void delayRareCode(const Machine *machine, u64 delay) {
  delays[machine->number].delay = delay;
  delays[machine->number].stream = streamOf(RARE_CODE, (u64)machine->number, now() / MILLISECONDS);
}

void catchRareCode(u64 machineSet, unsigned count) {
  pendingCatch.machineSet = count > 0 ? machineSet : 0;
  pendingCatch.placesLeft = count;
}

/** Each container has its own counts. */
static u64 placeNumber(const LoadedExecutable *loaded, int index) {
  return (u64)loaded->device << 32 | (u64)index;
}

bool isCommonFunction(const LoadedExecutable *loaded, int index) {
  const Place *place = findRecord(&places, (u64)loaded->executable, placeNumber(loaded, index));
  return place != NULL && place->isCommon;
}

static void hold(Thread *thread, u64 duration, Holds *holds, const char *kind, const char *name) {
  Hold *kept = &holds->latest[holds->count++ % KEPT_HOLDS];
  *kept = (Hold){.machine = thread->process->machine, .kind = kind};
  snprintf(kept->name, sizeof kept->name, "%s", name);
  traceProcess(thread->process, "is held in thread %d", thread->number);
  thread->pace.restsUntil = now() + duration;
  expectDeadline(thread, thread->pace.restsUntil);
}

/** The chance falls with the square root of the delay. */
static bool drawsDelay(Delays *own) {
  const double draw = (double)(drawFrom(&own->stream) >> 11) / 0x1p53;
  return draw < 0.5 && 4 * draw * draw * (double)own->delay < SHORT_DELAY;
}

static bool visit(Thread *thread, Place *place, const char *kind, const char *name) {
  const int machine = thread->process->machine->number;
  const u64 countedFor = now() - countingSince;
  place->isCommon |= ++place->visits > FREE_VISITS + countedFor / RARE_PERIOD;
  if (place->isCommon || countedFor < LEARNING_TIME) return false;
  if ((pendingCatch.machineSet >> machine & 1) != 0 && --pendingCatch.placesLeft == 0) {
    pendingCatch.machineSet = 0;
    hold(thread, CATCH_TIME, &pendingCatch.holds, kind, name);
    return true;
  }
  Delays *own = &delays[machine];
  if (own->delay == 0 || !drawsDelay(own)) return false;
  hold(thread, own->delay, &own->holds, kind, name);
  return true;
}

bool noticeEntry(Thread *thread, const Entry *entry) {
  const Executable *executable = entry->loaded->executable;
  Place *place = ensureRecord(&places, (u64)executable, placeNumber(entry->loaded, entry->index), sizeof *place);
  return visit(thread, place, executable->table.source, entry->function->name);
}

/** Keeps the words that consist of letters, which drops times, IDs and most other values. Returns their length. */
static size_t keepPlainWords(char *line) {
  size_t length = 0;
  for (const char *word = line; *word != 0 && *word != '\n';) {
    size_t size = 0;
    bool hasDigit = false;
    for (; isalnum((unsigned char)word[size]); size++) hasDigit |= isdigit((unsigned char)word[size]) != 0;
    const char *next = word + (size == 0 ? 1 : size);
    if (size > 1 && !hasDigit) {
      if (length > 0) line[length++] = ' ';
      memmove(line + length, word, size);
      length += size;
    }
    word = next;
  }
  line[length] = 0;
  return length;
}

void noticeOutput(Thread *thread) {
  ARGUMENTS(thread, descriptor);
  const bool writes = callNumber(thread) == SYS_write || callNumber(thread) == SYS_writev;
  if (!writes || (args.descriptor != STDOUT_FILENO && args.descriptor != STDERR_FILENO) || thread->isRepeat) return;
  Buffers buffers;
  char line[MAX_NAME] = "";
  const LoadedExecutable *loaded = thread->process->executable;
  if (countingSince == 0 || loaded == NULL || isStarting(loaded) || !buffersOfCall(thread, &buffers)) return;
  const size_t size = totalSize(thread, &buffers);
  if (!copyFromBuffers(thread, &buffers, line, size < sizeof line ? size : sizeof line - 1)) return;
  const size_t length = keepPlainWords(line);
  if (length > 0) visit(thread, ensureRecord(&places, 0, hashOf(line, length), sizeof(Place)), "log", line);
}

void takeHolds(const Machine *machine, Text *text) {
  Holds *holds = machine == NULL ? &pendingCatch.holds : &delays[machine->number].holds;
  const int first = holds->count > KEPT_HOLDS ? holds->count - KEPT_HOLDS : 0;
  appendText(text, "[");
  for (int i = first; i < holds->count; i++) {
    const Hold *kept = &holds->latest[i % KEPT_HOLDS];
    appendText(text, "%s{\"node\":", i == first ? "" : ",");
    appendQuoted(text, kept->machine->name);
    appendText(text, ",\"kind\":\"%s\",\"name\":", kept->kind);
    appendQuoted(text, kept->name);
    appendText(text, "}");
  }
  appendText(text, "]\n");
  holds->count = 0;
}
