#include "disk/write-calls.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/falloc.h>
#include <linux/fs.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include "cluster/triggers.h"
#include "disk/content.h"
#include "disk/opened-files.h"
#include "disk/paths.h"
#include "disk/space.h"
#include "disk/sync-calls.h"
#include "disk/sync-errors.h"
#include "disk/written-bytes.h"
#include "support/posix.h"
#include "tracing/buffers.h"
#include "tracing/tracee.h"

enum { AT_POSITION = -1, MAX_WRITE = 0x7ffff000 };
#define MAX_HOLE (1ull << 36) // the kernel decides about larger allocations

typedef struct {
  int descriptor; // the process's
  off_t offset;
  size_t size;
  u64 flags; // RWF_…
} Write;

/** From `begin…` to `finish…` of one call; no other thread runs in between. */
static struct {
  Inode *inode;
  off_t offset, sizeBefore;
  bool isSynchronous;
} pending;

static Write describeWrite(const Thread *thread) {
  const long call = callNumber(thread);
  if (call == SYS_copy_file_range) {
    ARGUMENTS(thread, input, inputOffset, output, outputOffset, size);
    Write write = {(int)args.output, AT_POSITION, args.size, 0};
    if (args.outputOffset != 0) readMemory(thread, args.outputOffset, &write.offset, sizeof write.offset);
    return write;
  }
  if (call == SYS_sendfile) {
    ARGUMENTS(thread, output, input, inputOffset, size);
    return (Write){(int)args.output, AT_POSITION, args.size, 0};
  }
  ARGUMENTS(thread, descriptor, data, count, offset, offsetHigh, flags);
  const Buffers buffers = {
      .isVector = call != SYS_write && call != SYS_pwrite64, .data = args.data, .count = args.count};
  return (Write){
      .descriptor = (int)args.descriptor,
      .offset = call == SYS_write || call == SYS_writev ? AT_POSITION : (off_t)args.offset,
      .size = totalSize(thread, &buffers),
      .flags = call == SYS_pwritev2 ? args.flags : 0,
  };
}

static Range rangeOf(const Write *write, int borrowed, int openFlags, const struct stat *status) {
  off_t offset = write->offset;
  if ((openFlags & O_APPEND) != 0 || (write->flags & RWF_APPEND) != 0)
    offset = status->st_size;
  else if (offset == AT_POSITION)
    offset = lseek(borrowed, 0, SEEK_CUR);
  const off_t size = write->size < MAX_WRITE ? (off_t)write->size : MAX_WRITE;
  return (Range){offset, minOffset(offset, INT64_MAX - size) + size};
}

File *findWrittenRange(const Thread *thread, Range *range, off_t *fileSize) {
  const Write write = describeWrite(thread);
  struct stat status;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, write.descriptor);
  if (fstat(borrowed, &status) != 0 || !S_ISREG(status.st_mode)) return NULL;
  *range = rangeOf(&write, borrowed, fcntl(borrowed, F_GETFL), &status);
  *fileSize = status.st_size;
  return inodeFor(&status)->file;
}

bool isSynchronous(int openFlags, u64 writeFlags) {
  return (openFlags & O_DSYNC) != 0 || (writeFlags & (RWF_DSYNC | RWF_SYNC)) != 0;
}

File *modifyFile(const Thread *thread, const struct stat *status) {
  const Machine *machine = thread->process->machine;
  Inode *inode = inodeFor(status);
  markModified(machine, inode);
  if (!isTool(thread)) inode->writtenAt = now();
  if (inode->file == NULL || inode->file->disk == diskOf(thread)) return inode->file;
  syncAtOnce(inode, WHOLE_FILE); // something other than the store changes its file
  return NULL;
}

static void finishWrite(Thread *thread, long result) {
  Machine *machine = thread->process->machine;
  if (result <= 0) return;
  const Range written = {pending.offset, pending.offset + result};
  allocateWritten(pending.inode->file, written);
  if (written.end > endOfSector(pending.sizeBefore)) pending.inode->file->disk->lastAllocationAt = now();
  endChange(result, isSyncing(machine, pending.inode));
  noticeEvent(machine, WRITES);
  if (pending.offset / SECTOR != (pending.offset + result - 1) / SECTOR) noticeEvent(machine, MULTI_SECTOR_WRITES);
  if (pending.isSynchronous) syncAfterWrite(thread, pending.inode, describeWrite(thread).descriptor, written);
}

static void beginWrite(Thread *thread) {
  const Write write = describeWrite(thread);
  struct stat status;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, write.descriptor);
  if (fstat(borrowed, &status) != 0 || inodeFor(&status)->file == NULL) return;
  const int openFlags = fcntl(borrowed, F_GETFL);
  const Range range = rangeOf(&write, borrowed, openFlags, &status);
  pending.inode = inodeFor(&status);
  pending.offset = range.start;
  pending.sizeBefore = status.st_size;
  pending.isSynchronous = isSynchronous(openFlags, write.flags);
  beginChange(modifyFile(thread, &status), borrowed, range);
  finishCall(thread, finishWrite);
}

/** Whether the bytes go from one file to another without passing through the process. */
static bool isCopy(const Thread *thread) {
  return callNumber(thread) == SYS_sendfile || callNumber(thread) == SYS_copy_file_range;
}

/** tmpfs accepts misaligned direct writes, but real disks do not. */
static bool isMisaligned(const Thread *thread, int borrowed, const struct stat *status) {
  const int openFlags = fcntl(borrowed, F_GETFL);
  if ((openFlags & O_DIRECT) == 0 || isCopy(thread)) return false;
  const Write write = describeWrite(thread);
  const Range range = rangeOf(&write, borrowed, openFlags, status);
  return range.end > range.start && (range.start % SECTOR != 0 || range.end % SECTOR != 0);
}

void trackWrite(Thread *thread, int borrowed, const struct stat *status) {
  traceWrite(thread);
  if (isCopy(thread)) traceFileAtEnd(thread, borrowed);
  if (isMisaligned(thread, borrowed, status))
    answerCall(thread, -EINVAL);
  else if (modifyFile(thread, status) != NULL)
    beginCall(thread, beginWrite);
}

void callWriteAt(Thread *thread) {
  struct stat status;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, describeWrite(thread).descriptor);
  if (fstat(borrowed, &status) == 0 && S_ISREG(status.st_mode)) trackWrite(thread, borrowed, &status);
}

static void finishTruncate(Thread *thread, long result) {
  ARGUMENTS(thread, file, size);
  if (result == 0 && (off_t)args.size <= pending.sizeBefore) deallocate(pending.inode->file, (Range){(off_t)args.size, INT64_MAX});
  endJournaledChange(result < 0 ? -1 : INT64_MAX);
}

static void beginTruncate(Thread *thread) {
  ARGUMENTS(thread, file, size);
  struct stat status;
  const bool hasPath = callNumber(thread) == SYS_truncate;
  CLOSED_AT_END descriptor =
      hasPath ? openPathArgument(thread, AT_FDCWD, args.file) : borrowDescriptor(thread, (int)args.file);
  if (hasPath) noticeWritableFile(thread, descriptor);
  if (fstat(descriptor, &status) != 0) return;
  File *file = modifyFile(thread, &status);
  if (file == NULL) return;
  pending.inode = file->inode;
  pending.sizeBefore = status.st_size;
  beginChange(file, descriptor, (Range){(off_t)args.size, INT64_MAX});
  finishCall(thread, finishTruncate);
}

void callTruncate(Thread *thread) {
  beginCall(thread, beginTruncate);
}

static void finishFallocate(Thread *thread, long result) {
  ARGUMENTS(thread, descriptor, mode, offset, size);
  const off_t end = (off_t)(args.offset + args.size);
  const bool zeroes = (args.mode & (FALLOC_FL_ZERO_RANGE | FALLOC_FL_PUNCH_HOLE)) != 0;
  const off_t changed = zeroes ? maxOffset(0, minOffset(end, pending.sizeBefore) - (off_t)args.offset) : 0;
  if (result == 0 && args.mode == FALLOC_FL_ZERO_RANGE && end > pending.sizeBefore) {
    CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
    if (ftruncate(borrowed, end) != 0) setResult(thread, -errno);
  }
  File *file = result == 0 ? pending.inode->file : NULL;
  if (file != NULL) ((args.mode & FALLOC_FL_PUNCH_HOLE) != 0 ? deallocate : preallocate)(file, (Range){(off_t)args.offset, end});
  endJournaledChange(result == 0 ? changed : -1);
}

static void beginFallocate(Thread *thread) {
  ARGUMENTS(thread, descriptor, mode, offset, size);
  const u64 action = args.mode & ~(u64)FALLOC_FL_KEEP_SIZE;
  struct stat status;
  if (action != 0 && action != FALLOC_FL_ZERO_RANGE && action != FALLOC_FL_PUNCH_HOLE) {
    answerCall(thread, -EOPNOTSUPP);
    return;
  }
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  if (fstat(borrowed, &status) != 0) return;
  pending.inode = inodeFor(&status);
  pending.sizeBefore = status.st_size;
  const Range range = {(off_t)args.offset, (off_t)(args.offset + (action == 0 ? 0 : args.size))};
  beginChange(modifyFile(thread, &status), borrowed, range);
  // The simulator accounts for the space itself, so a hole serves as well, and tmpfs need not allocate its pages.
  const bool isWritable = S_ISREG(status.st_mode) && (fcntl(borrowed, F_GETFL) & O_ACCMODE) != O_RDONLY;
  if (args.mode == 0 && isWritable && args.size > 0 && args.offset < MAX_HOLE && args.size < MAX_HOLE) {
    const off_t size = maxOffset(status.st_size, (off_t)(args.offset + args.size));
    changeCall(thread, SYS_ftruncate, (Arguments){{args.descriptor, (u64)size}}, finishFallocate);
    return;
  }
  // tmpfs lacks this mode, but a hole also reads as zeros.
  if (action == FALLOC_FL_ZERO_RANGE) args.mode = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
  changeCall(thread, SYS_fallocate, args.all, finishFallocate);
}

void callFallocate(Thread *thread) {
  beginCall(thread, beginFallocate);
}

void trackSharedMapping(Thread *thread) {
  ARGUMENTS(thread, address, size, protection, flags, descriptor);
  struct stat status;
  if ((args.protection & PROT_WRITE) == 0 || (args.flags & MAP_ANONYMOUS) != 0) return;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  if (fstat(borrowed, &status) != 0) return;
  Inode *inode = inodeFor(&status);
  inode->isMapped = true;
  traceFileAtEnd(thread, borrowed);
  if (inode->file == NULL) return;
  noticeMappedDescription(borrowed);
  trackMapping(inode->file, borrowed);
}
