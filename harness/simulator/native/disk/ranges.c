#include "disk/ranges.h"

#include <string.h>

#include "support/fail.h"

static off_t roundUp(off_t offset) {
  return offset > INT64_MAX - BLOCK ? INT64_MAX : (offset + BLOCK - 1) / BLOCK * BLOCK;
}

Range blocksAround(Range range) {
  return (Range){range.start / BLOCK * BLOCK, roundUp(range.end)};
}

Range blocksWithin(Range range) {
  return (Range){roundUp(range.start), range.end / BLOCK * BLOCK};
}

/** The index of the first range that ends at or after `offset`. */
static int search(const RangeSet *set, off_t offset) {
  int low = 0;
  for (int high = set->count; low < high;) {
    const int middle = (low + high) / 2;
    if (set->ranges[middle].end < offset)
      low = middle + 1;
    else
      high = middle;
  }
  return low;
}

static void insertAt(RangeSet *set, int index, Range range) {
  set->ranges = grow(set->ranges, set->count, sizeof range);
  memmove(set->ranges + index + 1, set->ranges + index, (size_t)(set->count++ - index) * sizeof range);
  set->ranges[index] = range;
}

void addRange(RangeSet *set, Range range) {
  if (range.start >= range.end) return;
  const int first = search(set, range.start);
  int end = first;
  for (; end < set->count && set->ranges[end].start <= range.end; end++)
    range = (Range){minOffset(range.start, set->ranges[end].start), maxOffset(range.end, set->ranges[end].end)};
  if (end == first) {
    insertAt(set, first, range);
    return;
  }
  set->ranges[first] = range;
  memmove(set->ranges + first + 1, set->ranges + end, (size_t)(set->count - end) * sizeof range);
  set->count -= end - first - 1;
}

void removeRange(RangeSet *set, Range range) {
  if (range.start >= range.end) return;
  addRange(set, range); // one range now contains it
  const int index = search(set, range.start);
  const Range whole = set->ranges[index];
  memmove(set->ranges + index, set->ranges + index + 1, (size_t)(--set->count - index) * sizeof range);
  addRange(set, (Range){whole.start, range.start});
  addRange(set, (Range){range.end, whole.end});
}

off_t firstGap(const RangeSet *set, off_t offset) {
  const int index = search(set, offset);
  return index < set->count && set->ranges[index].start <= offset ? set->ranges[index].end : offset;
}
