#include "disk/content-loss.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/trace.h"
#include "support/fail.h"
#include "support/posix.h"

enum { MAX_REPORTED_RANGES = 16 };

typedef struct {
  int survivors; // the first changes, which determine the size
  off_t tornAt;  // the next change is an append that survives up to this sector boundary; 0: it does not
  /** Sectors reached the disk in arbitrary order, and `salt` determines which ones did. */
  bool isReordered;
  u64 salt;
  off_t stableSize; // sectors below this offset were always inside the file
  bool shrinks;
  Range *lost;
  int lostCount;
} Outcome;

/** The sector boundaries inside the part that a change appends are `first`, `first + SECTOR` and so on. */
static off_t countBoundaries(const Change *change, off_t *first) {
  *first = (maxOffset(change->range.start, change->sizeBefore) / SECTOR + 1) * SECTOR;
  return *first < change->range.end ? (change->range.end - 1 - *first) / SECTOR + 1 : 0;
}

static void drawTornAppend(const File *file, Outcome *outcome) {
  u64 candidates = 0;
  for (int i = 0; i < file->changeCount; i++) {
    off_t first;
    const off_t boundaries = countBoundaries(&file->changes[i], &first);
    if (boundaries == 0 || drawForDisk(file->disk) % ++candidates != 0) continue;
    outcome->survivors = i;
    outcome->tornAt = first + (off_t)(drawForDisk(file->disk) % (u64)boundaries) * SECTOR;
  }
}

static Outcome drawOutcome(const File *file) {
  Outcome outcome = {.survivors = drawSurvivors(file->disk, file->changeCount), .salt = drawForDisk(file->disk)};
  for (int i = 0; i < file->changeCount; i++)
    outcome.shrinks |= file->changes[i].sizeAfter < file->changes[i].sizeBefore;
  outcome.stableSize = file->changes[0].sizeBefore / SECTOR * SECTOR;
  if (file->disk->losesAll) return outcome;
  outcome.isReordered = !outcome.shrinks && drawForDisk(file->disk) % 4 != 0;
  if (drawForDisk(file->disk) % 3 != 0) drawTornAppend(file, &outcome);
  return outcome;
}

/** How many of the file's first changes this sector has received. */
static int survivorsInSector(const File *file, const Outcome *outcome, off_t sectorStart) {
  const int inOrder = outcome->survivors + (sectorStart < outcome->tornAt);
  if (!outcome->isReordered) return inOrder;
  u64 state = outcome->salt + (u64)sectorStart;
  // Most sectors get none of the changes or all of them, which exposes missing syncs between writes soonest.
  const u64 kind = draw(&state) % 5;
  const int drawn = kind < 2 ? 0 : kind < 4 ? file->changeCount : (int)(draw(&state) % (u64)(file->changeCount + 1));
  return sectorStart < outcome->stableSize || drawn > inOrder ? drawn : inOrder;
}

static void addLost(Outcome *outcome, Range range) {
  if (range.start >= range.end) return;
  outcome->lost = grow(outcome->lost, outcome->lostCount, sizeof range);
  outcome->lost[outcome->lostCount++] = range;
}

static void resize(const File *file, off_t size) {
  if (ftruncate(file->descriptor, size) != 0) failCall("undo an unsynced change");
}

static void undoChange(const File *file, Outcome *outcome, int index) {
  const Change *change = &file->changes[index];
  const off_t overwrittenEnd = minOffset(change->range.end, change->sizeBefore);
  for (off_t at = change->range.start, end; at < overwrittenEnd; at = end) {
    const off_t sectorStart = at / SECTOR * SECTOR;
    end = minOffset(sectorStart + SECTOR, overwrittenEnd);
    if (index < survivorsInSector(file, outcome, sectorStart)) continue;
    if (pwrite(file->descriptor, change->oldBytes + (at - change->range.start), (size_t)(end - at), at) != end - at)
      failCall("undo an unsynced change");
    addLost(outcome, (Range){at, end});
  }
  if (index < outcome->survivors || change->sizeAfter == change->sizeBefore) return;
  const off_t size = index == outcome->survivors && outcome->tornAt > 0 ? outcome->tornAt : change->sizeBefore;
  resize(file, size);
  addLost(outcome, (Range){size, change->sizeAfter});
}

/**
 * The exception to "data before size": ext4 records the size at once for an append within the file's last block. A
 * sync that is already running commits that size without the data, which then reads as zeros.
 */
static off_t sizeWithZeros(const File *file, const Outcome *outcome, off_t size) {
  const off_t blockEnd = (size + BLOCK - 1) / BLOCK * BLOCK;
  off_t committed = size;
  if (file->disk->losesAll) return size;
  for (int i = outcome->survivors; i < file->changeCount && !outcome->shrinks; i++)
    if (file->changes[i].overlapsSync) committed = minOffset(file->changes[i].sizeAfter, blockEnd);
  return committed > size && drawForDisk(file->disk) % 2 == 0 ? committed : size;
}

static int byStart(const void *a, const void *b) {
  const off_t first = ((const Range *)a)->start, second = ((const Range *)b)->start;
  return first < second ? -1 : first > second;
}

static void mergeLost(Outcome *outcome) {
  int count = 1;
  qsort(outcome->lost, (size_t)outcome->lostCount, sizeof *outcome->lost, byStart);
  for (int i = 1; i < outcome->lostCount; i++) {
    Range *last = &outcome->lost[count - 1];
    if (outcome->lost[i].start <= last->end)
      last->end = maxOffset(last->end, outcome->lost[i].end);
    else
      outcome->lost[count++] = outcome->lost[i];
  }
  outcome->lostCount = count;
}

static void reportLoss(const File *file, const Outcome *outcome, off_t sizeBefore, off_t sizeAfter, Text *report) {
  static const char deleted[] = " (deleted)";
  char link[64], path[4096];
  snprintf(link, sizeof link, "/proc/self/fd/%d", file->descriptor);
  readLink(link, path, sizeof path);
  const size_t length = strlen(path), suffix = sizeof deleted - 1;
  if (length > suffix && strcmp(path + length - suffix, deleted) == 0) path[length - suffix] = 0;
  appendText(report, "{\"kind\":\"content\",\"path\":");
  appendQuoted(report, path);
  appendText(report, ",\"sizeBefore\":%lld,\"sizeAfter\":%lld,\"rangeCount\":%d,\"ranges\":[", (long long)sizeBefore,
             (long long)sizeAfter, outcome->lostCount);
  for (int i = 0; i < outcome->lostCount && i < MAX_REPORTED_RANGES; i++)
    appendText(report, "%s[%lld,%lld]", i == 0 ? "" : ",", (long long)outcome->lost[i].start,
               (long long)outcome->lost[i].end);
  appendText(report, "]}\n");
}

void loseContent(const File *file, Text *report) {
  if (file->changeCount == 0) return;
  makeWritable(file);
  const off_t sizeBefore = lseek(file->descriptor, 0, SEEK_END);
  Outcome outcome = drawOutcome(file);
  for (int i = file->changeCount - 1; i >= 0; i--) undoChange(file, &outcome, i);
  const off_t sizeAfter = sizeWithZeros(file, &outcome, lseek(file->descriptor, 0, SEEK_END));
  resize(file, sizeAfter);
  if (outcome.lostCount == 0) return;
  mergeLost(&outcome);
  trace("%s: a file loses %d ranges, and has %lld of %lld bytes", file->disk->machine->name, outcome.lostCount,
        (long long)sizeAfter, (long long)sizeBefore);
  reportLoss(file, &outcome, sizeBefore, sizeAfter, report);
  free(outcome.lost);
}
