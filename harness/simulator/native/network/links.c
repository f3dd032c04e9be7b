#include "network/links.h"

#include <string.h>

#define MIN_LATENCY (500 * MICROSECONDS)
#define MORE_LATENCY (2 * MILLISECONDS)

// Some messages between nodes are delayed, as after a lost packet, so that others overtake them.
#define ONE_IN_LATE 8
#define LATEST (100 * MILLISECONDS)

// Linux's minimum retransmission timeout, which doubles after each attempt.
#define FIRST_RETRY (200 * MILLISECONDS)

static Link links[MAX_MACHINES][MAX_MACHINES];

Link *linkBetween(const Machine *from, const Machine *to) {
  return &links[from->number][to->number];
}

static u64 drawFor(const Machine *from, const Machine *to) {
  Stream *stream = &linkBetween(from, to)->stream;
  if (stream->position == 0) *stream = streamOf(LATENCY, (u64)from->number, (u64)to->number);
  return drawFrom(stream);
}

bool isCut(const Machine *from, const Machine *to) {
  return from != to && (linkBetween(from, to)->rule.drops || from->isOff || to->isOff);
}

u64 arrivalOver(const Machine *from, const Machine *to, size_t bytes) {
  Link *link = linkBetween(from, to);
  const Rule *rule = &link->rule;
  u64 at = now() + MIN_LATENCY + drawFor(from, to) % MORE_LATENCY;
  if (!isControllerMachine(from) && !isControllerMachine(to) && drawFor(from, to) % ONE_IN_LATE == 0)
    at += drawFor(from, to) % LATEST;
  if (rule->delay > 0) at += rule->delay;
  if (rule->jitter > 0) {
    const u64 most = rule->jitter < rule->delay ? rule->jitter : rule->delay; // never into the past
    at += drawFor(from, to) % (2 * rule->jitter);
    at -= most;
  }
  if (rule->bytesPerSecond > 0) {
    if (link->busyUntil < now()) link->busyUntil = now();
    link->busyUntil += bytes * SECONDS / rule->bytesPerSecond;
    if (at < link->busyUntil) at = link->busyUntil;
  }
  return at;
}

bool isLost(const Machine *from, const Machine *to) {
  const double lost = linkBetween(from, to)->rule.lost;
  return lost > 0 && (double)(drawFor(from, to) % 1000000) < lost * 1000000;
}

u64 arrivalInStream(const Machine *from, const Machine *to, size_t bytes) {
  u64 at = arrivalOver(from, to, bytes);
  for (u64 wait = FIRST_RETRY; isLost(from, to); wait *= 2) at += wait;
  return at;
}

void noteTraffic(const Machine *from, const Machine *to, size_t bytes) {
  Link *link = linkBetween(from, to);
  if (link->carried == 0) link->firstUse = now();
  link->lastUse = now();
  link->carried += bytes;
}

void resetLinks(void) {
  memset(links, 0, sizeof links);
}

void clearRules(void) {
  for (int i = 0; i < MAX_MACHINES; i++)
    for (int k = 0; k < MAX_MACHINES; k++) links[i][k].rule = (Rule){0};
}
