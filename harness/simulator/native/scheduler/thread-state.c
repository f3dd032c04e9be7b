#include "scheduler/thread-state.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cluster/trace.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { BUFFER_SIZE = 1 << 18, ENTRIES = 4096 };
#define IS_POPULATED (3ull << 62) // in an entry of /proc/PID/pagemap: present or swapped
/** Merely listing the pages of a larger mapping, such as a sanitizer's shadow memory, would take minutes. */
#define MAX_MAPPING (1ull << 36)

static char buffer[BUFFER_SIZE];

static u64 withPages(u64 hash, const Thread *thread, u64 start, u64 size) {
  return readMemory(thread, start, buffer, size) ? combineHashes(hash ^ start, hashOf(buffer, size)) : hash;
}

/** Runtimes reserve far more memory than they touch, so this reads only the pages that exist. */
static u64 withMapping(u64 hash, const Thread *thread, int pagemap, u64 start, u64 end) {
  static u64 entries[ENTRIES];
  const u64 page = (u64)getpagesize();
  for (u64 at = start; at < end; at += ENTRIES * page) {
    const u64 count = (end - at) / page < ENTRIES ? (end - at) / page : ENTRIES, size = count * sizeof *entries;
    if (pread(pagemap, entries, size, (off_t)(at / page * sizeof *entries)) != (ssize_t)size) memset(entries, 0xff, size);
    for (u64 first = 0; first < count;) {
      u64 pages = 0;
      while (first + pages < count && pages * page < BUFFER_SIZE && (entries[first + pages] & IS_POPULATED) != 0) pages++;
      if (pages > 0) hash = withPages(hash, thread, at + first * page, pages * page);
      first += pages > 0 ? pages : 1;
    }
  }
  return hash;
}

u64 hashOfState(const Thread *thread) {
  char path[64], line[4608], rights[8];
  u64 hash = hashOf(buffer, loadVectorRegisters(thread->tid, buffer, sizeof buffer));
  snprintf(path, sizeof path, "/proc/%d/pagemap", thread->tid);
  CLOSED_AT_END pagemap = open(path, O_RDONLY | O_CLOEXEC);
  snprintf(path, sizeof path, "/proc/%d/maps", thread->tid);
  FILE *maps = fopen(path, "re");
  if (maps == NULL) failCall(path);
  unsigned long start, end;
  while (fgets(line, sizeof line, maps) != NULL)
    if (sscanf(line, "%lx-%lx %7s", &start, &end, rights) == 3 && rights[1] == 'w' && end - start <= MAX_MAPPING)
      hash = withMapping(hash, thread, pagemap, start, end);
  fclose(maps);
  return hash;
}
