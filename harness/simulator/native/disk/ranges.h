// Ranges of bytes in a file, and sets of them.
#ifndef DISK_RANGES_H
#define DISK_RANGES_H

#include <stdint.h>
#include <sys/types.h>

enum { SECTOR = 512, BLOCK = 4096 };

/** Bytes from `start` up to, but not including, `end`. */
typedef struct {
  off_t start, end;
} Range;

#define WHOLE_FILE ((Range){0, INT64_MAX})

/** Sorted, with gaps between them. */
typedef struct {
  Range *ranges;
  int count;
} RangeSet;

static inline off_t minOffset(off_t a, off_t b) {
  return a < b ? a : b;
}

static inline off_t maxOffset(off_t a, off_t b) {
  return a > b ? a : b;
}

/** The first sector boundary from `offset` on. */
static inline off_t endOfSector(off_t offset) {
  return (offset + SECTOR - 1) / SECTOR * SECTOR;
}

/** Empty if `start` is not below `end`. */
static inline Range intersect(Range a, Range b) {
  return (Range){maxOffset(a.start, b.start), minOffset(a.end, b.end)};
}

/** The whole blocks that the range touches. */
Range blocksAround(Range range);
/** The blocks that lie entirely in the range. */
Range blocksWithin(Range range);

void addRange(RangeSet *set, Range range);
void removeRange(RangeSet *set, Range range);
/** The first offset from `offset` on that is not in the set. */
off_t firstGap(const RangeSet *set, off_t offset);

#endif
