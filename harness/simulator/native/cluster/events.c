#include "cluster/events.h"

#include "cluster/clock.h"
#include "support/fail.h"
#include "support/per-run.h"

typedef struct {
  u64 at, order;
  void (*happen)(void *subject, u64 detail);
  void *subject;
  u64 detail;
} Event;

static PER_RUN Event *heap; // a binary min-heap by time
static PER_RUN int count;
static PER_RUN u64 sequence;

static int isBefore(const Event *a, const Event *b) {
  return a->at < b->at || (a->at == b->at && a->order < b->order);
}

void scheduleEvent(u64 at, void (*happen)(void *, u64), void *subject, u64 detail) {
  const Event event = {at, ++sequence, happen, subject, detail};
  heap = grow(heap, count, sizeof *heap);
  int place = count++;
  for (int parent; place > 0 && isBefore(&event, &heap[parent = (place - 1) / 2]); place = parent)
    heap[place] = heap[parent];
  heap[place] = event;
  expectMoment(at);
}

static Event takeNext(void) {
  const Event next = heap[0], last = heap[--count];
  int place = 0;
  for (int child; (child = place * 2 + 1) < count; place = child) {
    if (child + 1 < count && isBefore(&heap[child + 1], &heap[child])) child++;
    if (!isBefore(&heap[child], &last)) break;
    heap[place] = heap[child];
  }
  heap[place] = last;
  return next;
}

u64 nextEvent(void) {
  return count == 0 ? FOREVER : heap[0].at;
}

void runEvents(void) {
  while (count > 0 && heap[0].at <= now()) {
    const Event event = takeNext();
    event.happen(event.subject, event.detail);
  }
}
