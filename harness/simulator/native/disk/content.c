#include "disk/content.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cluster/trace.h"
#include "disk/failed-writeback.h"
#include "disk/space.h"
#include "support/fail.h"
#include "support/posix.h"

enum { CHUNK = 1 << 16, MAX_COMPARED = 64 << 20 };

/** Between `beginChange` and `endChange`; no other thread runs in between. */
static struct {
  File *file;
  Change change;
} pending;

File *adoptFile(Disk *disk, const struct stat *status) {
  Inode *inode = inodeFor(status);
  if (inode->file != NULL) return inode->file;
  inode->file = allocate(sizeof *inode->file);
  *inode->file = (File){.disk = disk, .inode = inode, .descriptor = -1, .shadow = -1};
  addRange(&inode->file->allocated, blocksAround((Range){0, status->st_size}));
  return inode->file;
}

static struct stat statusOf(const File *file) {
  struct stat status;
  if (fstat(file->descriptor, &status) != 0) failCall("inspect a node's file");
  return status;
}

/**
 * Opens the file again, since the process's descriptor may be write-only. Closing a writable descriptor would look like
 * another write to inotify, long after the real one.
 */
static bool activate(File *file, int descriptor) {
  char path[64];
  if (file->descriptor >= 0) return true;
  snprintf(path, sizeof path, "/proc/self/fd/%d", descriptor);
  file->descriptor = open(path, O_RDONLY | O_CLOEXEC);
  if (file->descriptor < 0) return false; // its mode forbids it
  Disk *disk = file->disk;
  disk->files = grow(disk->files, disk->fileCount, sizeof(File *));
  disk->files[disk->fileCount++] = file;
  return true;
}

void makeWritable(const File *file) {
  char path[64];
  if ((fcntl(file->descriptor, F_GETFL) & O_ACCMODE) == O_RDWR) return;
  snprintf(path, sizeof path, "/proc/self/fd/%d", file->descriptor);
  const mode_t mode = statusOf(file).st_mode & 07777;
  const bool isReadOnly = (mode & S_IWUSR) == 0; // it has become so since it was written
  if (isReadOnly) fchmod(file->descriptor, mode | S_IWUSR);
  CLOSED_AT_END writable = open(path, O_RDWR | O_CLOEXEC);
  if (isReadOnly) fchmod(file->descriptor, mode);
  if (writable < 0 || dup3(writable, file->descriptor, O_CLOEXEC) < 0) failCall("open a node's file for writing");
}

/** Bytes beyond the end of the file are zeros. */
static void readRange(int descriptor, Range range, char *to) {
  const size_t size = (size_t)(range.end - range.start);
  const ssize_t length = pread(descriptor, to, size, range.start);
  if (length < 0) failCall("read a node's file");
  memset(to + length, 0, size - (size_t)length);
}

/** Like `readRange`, into zeroed memory. Skips holes, so that truncating a preallocated log touches no memory. */
static void readData(int descriptor, Range range, char *to) {
  if (range.end - range.start <= CHUNK) {
    readRange(descriptor, range, to);
    return;
  }
  for (off_t at = range.start; (at = lseek(descriptor, at, SEEK_DATA)) >= 0 && at < range.end;) {
    const Range data = {at, minOffset(lseek(descriptor, at, SEEK_HOLE), range.end)};
    readRange(descriptor, data, to + (at - range.start));
    at = data.end;
  }
}

static void keepChange(File *file, Change change) {
  file->changes = grow(file->changes, file->changeCount, sizeof change);
  file->changes[file->changeCount++] = change;
}

static void addChange(File *file, Change change) {
  change.sequence = nextSequence(file->disk);
  change.time = now();
  noteRewrite(file, &change);
  if (change.isMapped && file->disk->faults.space == HAS_SPACE) allocateWritten(file, change.range);
  keepChange(file, change);
}

/** Brings a part of the shadow up to date. With `logsChanges`, each sector that differed becomes a change. */
static void compareChunk(File *file, Range chunk, off_t fileSize, bool logsChanges) {
  static char current[CHUNK], known[CHUNK];
  const size_t size = (size_t)(chunk.end - chunk.start);
  readRange(file->descriptor, chunk, current);
  readRange(file->shadow, chunk, known);
  if (memcmp(current, known, size) == 0) return;
  if (pwrite(file->shadow, current, size, chunk.start) != (ssize_t)size) failCall("copy a mapped file");
  for (size_t at = 0; logsChanges && at < size; at += SECTOR) {
    size_t first = at, end = size - at < SECTOR ? size : at + SECTOR;
    if (memcmp(current + at, known + at, end - at) == 0) continue;
    while (current[first] == known[first]) first++;
    while (current[end - 1] == known[end - 1]) end--;
    addChange(file, (Change){.range = {chunk.start + (off_t)first, chunk.start + (off_t)end},
                             .sizeBefore = fileSize,
                             .sizeAfter = fileSize,
                             .isMapped = true,
                             .oldBytes = memcpy(allocate(end - first), known + first, end - first)});
  }
}

static void stopTracking(File *file) {
  trace("%s: a mapped file is too large to track", file->disk->machine->name);
  forgetMapping(file);
  syncContent(file, file->disk->lastSequence, WHOLE_FILE);
  file->isUntracked = true;
}

static void compareWithShadow(File *file, Range range, bool logsChanges) {
  if (file->shadow < 0) return;
  const off_t size = statusOf(file).st_size, last = minOffset(range.end, size);
  const off_t end = minOffset(endOfSector(last), size);
  off_t compared = 0;
  // Skip holes: they were never written, and often make up most of a mapped file.
  for (off_t at = range.start / SECTOR * SECTOR; at < end;) {
    if ((at = lseek(file->descriptor, at, SEEK_DATA)) < 0 || at >= end) return;
    const off_t dataEnd = minOffset(lseek(file->descriptor, at, SEEK_HOLE), end);
    if ((compared += dataEnd - at) > MAX_COMPARED) {
      stopTracking(file);
      return;
    }
    for (; at < dataEnd; at = minOffset(at + CHUNK, dataEnd))
      compareChunk(file, (Range){at, minOffset(at + CHUNK, dataEnd)}, size, logsChanges);
  }
}

void trackMapping(File *file, int descriptor) {
  if (file->shadow >= 0 || file->isUntracked || !activate(file, descriptor)) return;
  file->shadow = memfd_create("shadow", MFD_CLOEXEC);
  if (file->shadow < 0) failCall("memfd_create");
  compareWithShadow(file, WHOLE_FILE, false);
  nextSequence(file->disk); // starts the writeback
}

void findMappedWrites(File *file, Range range) {
  compareWithShadow(file, range, true);
}

void forgetMapping(File *file) {
  if (file->shadow >= 0) close(file->shadow);
  file->shadow = -1;
  file->isUntracked = file->mappingHasError = false;
}

void beginChange(File *file, int descriptor, Range range) {
  free(pending.change.oldBytes);
  memset(&pending, 0, sizeof pending);
  if (file == NULL || range.start < 0 || !activate(file, descriptor)) return;
  findMappedWrites(file, range);
  if (file->isUntracked) return;
  const off_t size = statusOf(file).st_size;
  const Range old = {range.start, minOffset(range.end, size)};
  pending.file = file;
  pending.change = (Change){.range = range, .sizeBefore = size};
  if (old.start < old.end)
    readData(file->descriptor, old, pending.change.oldBytes = allocate((size_t)(old.end - old.start)));
}

void endChange(off_t length, bool overlapsSync) {
  File *file = pending.file;
  Change change = pending.change;
  if (file == NULL || length < 0) return;
  change.sizeAfter = statusOf(file).st_size;
  change.overlapsSync = overlapsSync;
  const off_t limit = maxOffset(change.range.start, maxOffset(change.sizeBefore, change.sizeAfter));
  change.range.end = change.range.start + minOffset(length, limit - change.range.start);
  if (change.range.start == change.range.end && change.sizeAfter == change.sizeBefore) return;
  memset(&pending, 0, sizeof pending);
  addChange(file, change);
  if (file->shadow < 0 || change.range.start == change.range.end) return;
  const off_t changed = change.range.end - change.range.start;
  fallocate(file->shadow, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, change.range.start, changed);
  compareWithShadow(file, change.range, false);
}

void endJournaledChange(off_t length) {
  pending.change.isJournaled = true;
  endChange(length, false);
}

static void dropChangesUpTo(File *file, u64 sequence) {
  int kept = 0;
  for (int i = 0; i < file->changeCount; i++) {
    if (file->changes[i].sequence <= sequence)
      free(file->changes[i].oldBytes);
    else
      file->changes[kept++] = file->changes[i];
  }
  file->changeCount = kept;
}

/** Returns a part of a write, for a file whose first `durableSize` bytes exist on disk: an append there fills a hole. */
static Change partOfWrite(const Change *write, Range range, off_t durableSize) {
  Change part = *write;
  part.range = range;
  part.sizeBefore = maxOffset(write->sizeBefore, durableSize);
  part.sizeAfter = maxOffset(part.sizeBefore, range.end);
  const off_t length = minOffset(range.end, part.sizeBefore) - range.start;
  const off_t overwritten = minOffset(range.end, write->sizeBefore) - range.start;
  part.oldBytes = length > 0 ? allocate((size_t)length) : NULL;
  if (overwritten > 0) memcpy(part.oldBytes, write->oldBytes + (range.start - write->range.start), (size_t)overwritten);
  return part;
}

/** Cuts `range` out of the writes up to `sequence`, so that undoing them leaves it alone. */
static void syncWrites(File *file, u64 sequence, Range range) {
  Change *const changes = file->changes;
  const int count = file->changeCount;
  off_t size = 0;
  for (int i = 0; i < count && changes[i].sequence <= sequence; i++) size = changes[i].sizeAfter;
  if (range.start >= size) return;
  const off_t durableSize = minOffset(range.end, size);
  file->changes = NULL;
  file->changeCount = 0;
  for (int i = 0; i < count; i++) {
    const Change *change = &changes[i];
    const Range before = {change->range.start, minOffset(change->range.end, range.start)};
    const Range after = {maxOffset(change->range.start, range.end), change->range.end};
    const bool overlaps = change->range.start < range.end && change->range.end > range.start;
    if (change->sequence > sequence || (!overlaps && change->sizeBefore >= durableSize)) {
      keepChange(file, *change);
      continue;
    }
    if (before.start < before.end) keepChange(file, partOfWrite(change, before, durableSize));
    if (after.start < after.end) keepChange(file, partOfWrite(change, after, durableSize));
    free(change->oldBytes);
  }
  free(changes);
}

void syncContent(File *file, u64 sequence, Range range) {
  const bool isWholeFile = range.start == 0 && range.end == INT64_MAX;
  u64 committed = 0; // sizes reach the disk in order, so a journaled change takes the earlier changes with it
  for (int i = 0; i < file->changeCount && file->changes[i].sequence <= sequence; i++)
    if (isWholeFile || file->changes[i].isJournaled) committed = file->changes[i].sequence;
  dropChangesUpTo(file, committed);
  syncWrites(file, sequence, range);
}

void syncContentOlderThan(File *file, u64 time) {
  u64 sequence = 0;
  for (int i = 0; i < file->changeCount && file->changes[i].time <= time; i++) sequence = file->changes[i].sequence;
  syncContent(file, sequence, WHOLE_FILE);
}

void releaseCleanFiles(Disk *disk) {
  int kept = 0;
  for (int i = 0; i < disk->fileCount; i++) {
    File *file = disk->files[i];
    const bool isInUse = file->changeCount > 0 || file->shadow >= 0 || file->isUntracked;
    if (isInUse && statusOf(file).st_nlink > 0) {
      disk->files[kept++] = file;
      continue;
    }
    forgetMapping(file);
    syncContent(file, disk->lastSequence, WHOLE_FILE);
    close(file->descriptor);
    file->descriptor = -1;
  }
  disk->fileCount = kept;
}
