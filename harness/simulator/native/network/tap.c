#include "network/tap.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "blocking/signals.h"
#include "support/fail.h"
#include "support/per-run.h"

enum { BACKLOG_BYTES = 4 << 20 };

/** Followed by `size` bytes if they were sent. */
typedef struct {
  u64 time;
  uint32_t number, size;
  uint16_t event, from, to, port;
} Record;

static char *records;
static size_t capacity;
static PER_RUN size_t limit, length, fetched;
static PER_RUN Process *listener;

void setTapLimit(size_t maxBytes) {
  limit = maxBytes;
}

void setTapListener(Process *process) {
  listener = process;
}

static void append(const void *bytes, size_t size) {
  if (length + size > capacity) {
    capacity = 2 * (length + size);
    if ((records = realloc(records, capacity)) == NULL) failCall("realloc");
  }
  memcpy(records + length, bytes, size);
  length += size;
}

void tapTraffic(TapEvent event, const Machine *from, const Machine *to, int port, unsigned number, const void *bytes,
                size_t size) {
  if (limit == 0 || from == to || isControllerMachine(from) || isControllerMachine(to)) return;
  if (length > limit) {
    limit = 0;
    append(&(Record){.time = now(), .event = TAP_OVERFLOW}, sizeof(Record));
    return;
  }
  const Record record = {
      now(), number, (uint32_t)size, (uint16_t)event, (uint16_t)from->number, (uint16_t)to->number, (uint16_t)port};
  const bool hadBacklog = length >= BACKLOG_BYTES;
  append(&record, sizeof record);
  if (bytes != NULL) append(bytes, size);
  if (listener == NULL || hadBacklog || length < BACKLOG_BYTES) return;
  kill(listener->pid, SIGWINCH);
  noticeSignal(listener, NULL, SIGWINCH);
}

int fetchTapped(char *to, int size) {
  const size_t count = length - fetched < (size_t)size ? length - fetched : (size_t)size;
  if (count > 0) memcpy(to, records + fetched, count);
  fetched += count;
  if (fetched == length) fetched = length = 0;
  return (int)count;
}
