#include "disk/failed-writeback.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/trace.h"
#include "disk/sync-errors.h"
#include "support/fail.h"

typedef struct {
  off_t start;
  u64 rewrite; // the sequence of the first change since the failure; 0: the page is clean
  char onDisk[BLOCK];
} FailedPage;

typedef struct FailedWriteback {
  File *file;
  int descriptor;
  FailedPage *pages;
  int pageCount;
  off_t sizeOnDisk;
  u64 nextChange;          // the sequence of the file's first change since the last failure; 0: there is none
  const Process *process;  // whose sync failed last
  struct FailedWriteback *next;
} Failure;

static Range rangeOfPage(const FailedPage *page) {
  return (Range){page->start, page->start + BLOCK};
}

static bool overlaps(Range a, Range b) {
  return intersect(a, b).start < intersect(a, b).end;
}

/** Whether a part of this change within the range has not reached the disk. */
static bool isPending(const File *file, u64 sequence, Range range) {
  for (int i = 0; i < file->changeCount; i++)
    if (file->changes[i].sequence == sequence && overlaps(file->changes[i].range, range)) return true;
  return false;
}

/** The index of the first change after the last truncation or allocation. Those, and all before them, succeed. */
static int firstDataChange(const File *file) {
  int first = 0;
  for (int i = 0; i < file->changeCount; i++)
    if (file->changes[i].isJournaled || file->changes[i].sizeAfter < file->changes[i].sizeBefore) first = i + 1;
  return first;
}

static void readFromDisk(const File *file, int first, FailedPage *page) {
  memset(page->onDisk, 0, BLOCK);
  if (pread(file->descriptor, page->onDisk, BLOCK, page->start) < 0) failCall("read a node's file");
  for (int i = file->changeCount - 1; i >= first; i--) {
    const Change *change = &file->changes[i];
    const Range part = intersect(change->range, rangeOfPage(page));
    for (off_t at = part.start; at < part.end; at++)
      page->onDisk[at - page->start] = at < change->sizeBefore ? change->oldBytes[at - change->range.start] : 0;
  }
}

static void failPage(Failure *failure, int first, off_t start) {
  int index = failure->pageCount - 1;
  while (index >= 0 && failure->pages[index].start != start) index--;
  const bool isNew = index < 0;
  if (isNew) {
    failure->pages = grow(failure->pages, failure->pageCount, sizeof *failure->pages);
    index = failure->pageCount++;
    failure->pages[index].start = start;
  }
  FailedPage *page = &failure->pages[index];
  if (isNew || (page->rewrite != 0 && !isPending(failure->file, page->rewrite, rangeOfPage(page))))
    readFromDisk(failure->file, first, page);
  page->rewrite = 0;
}

static Failure *beginFailure(File *file, off_t sizeOnDisk) {
  Failure *failure = file->failure;
  if (failure == NULL) {
    failure = file->failure = allocate(sizeof *failure);
    *failure = (Failure){.file = file, .sizeOnDisk = sizeOnDisk, .next = file->disk->failures};
    makeWritable(file);
    if ((failure->descriptor = fcntl(file->descriptor, F_DUPFD_CLOEXEC, 0)) < 0) failCall("keep a node's file");
    file->disk->failures = failure;
  }
  if (failure->nextChange != 0 && !isPending(file, failure->nextChange, WHOLE_FILE)) failure->sizeOnDisk = sizeOnDisk;
  failure->nextChange = 0;
  return failure;
}

/** Returns false if the sync has no dirty pages to write. */
static bool failPages(File *file, u64 sequence, Range range) {
  const int first = firstDataChange(file);
  Failure *failure = NULL;
  for (int i = first; i < file->changeCount && file->changes[i].sequence <= sequence; i++) {
    const Range part = intersect(file->changes[i].range, range);
    if (part.start >= part.end) continue;
    if (failure == NULL) failure = beginFailure(file, file->changes[first].sizeBefore);
    for (off_t start = part.start / BLOCK * BLOCK; start < part.end; start += BLOCK) failPage(failure, first, start);
  }
  for (int i = first; failure != NULL && i < file->changeCount; i++)
    if (file->changes[i].sequence > sequence) noteRewrite(file, &file->changes[i]);
  return failure != NULL;
}

static bool hasMappedWrites(const File *file, u64 sequence, Range range) {
  for (int i = 0; i < file->changeCount && file->changes[i].sequence <= sequence; i++)
    if (file->changes[i].isMapped && overlaps(file->changes[i].range, range)) return true;
  return false;
}

void failWriteback(const Thread *thread, File *file, u64 sequence, Range range) {
  DiskFaults *faults = &file->disk->faults;
  // A store through a mapping has no write call that could fail.
  const bool failsAsWrite = faults->writeErrors > 0 && hasMappedWrites(file, sequence, range);
  u64 *errors = failsAsWrite ? &faults->writeErrors : &faults->syncErrors;
  if (*errors == 0 || !failPages(file, sequence, range)) return;
  --*errors;
  file->failure->process = thread->process;
  raiseSyncError(file);
}

void noteRewrite(File *file, const Change *change) {
  Failure *failure = file->failure;
  if (failure == NULL) return;
  if (failure->nextChange == 0) failure->nextChange = change->sequence;
  for (int i = 0; i < failure->pageCount; i++) {
    FailedPage *page = &failure->pages[i];
    if (page->rewrite == 0 && overlaps(change->range, rangeOfPage(page))) page->rewrite = change->sequence;
  }
}

static void restorePage(int descriptor, const FailedPage *page, off_t fileSize) {
  const off_t size = minOffset(BLOCK, fileSize - page->start);
  if (size > 0 && pwrite(descriptor, page->onDisk, (size_t)size, page->start) != size) failCall("evict a page");
}

/** Failed appends at the end of the file disappear. Those that later changes follow become zeros. */
static void evict(Failure *failure) {
  File *file = failure->file;
  findMappedWrites(file, WHOLE_FILE);
  off_t size = lseek(failure->descriptor, 0, SEEK_END);
  if (failure->nextChange == 0 && file->changeCount == 0 && failure->sizeOnDisk < size) {
    size = failure->sizeOnDisk;
    if (ftruncate(failure->descriptor, size) != 0) failCall("evict a page");
  }
  for (int i = 0; i < failure->pageCount; i++) {
    if (failure->pages[i].rewrite != 0) continue;
    restorePage(failure->descriptor, &failure->pages[i], size);
    if (file->shadow >= 0) restorePage(file->shadow, &failure->pages[i], size);
  }
  trace("%s: pages whose writeback failed leave the cache", file->disk->machine->name);
}

void evictFailedPages(Disk *disk) {
  for (Failure *failure; (failure = disk->failures) != NULL; free(failure)) {
    evict(failure);
    disk->failures = failure->next;
    failure->file->failure = NULL;
    close(failure->descriptor);
    free(failure->pages);
  }
}

void evictAfterExit(Disk *disk) {
  bool hasExited = false;
  for (const Failure *failure = disk->failures; failure != NULL; failure = failure->next)
    hasExited |= !failure->process->isAlive;
  if (hasExited) evictFailedPages(disk);
}
