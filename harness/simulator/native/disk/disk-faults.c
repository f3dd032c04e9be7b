#include "disk/disk-faults.h"

#include <errno.h>
#include <linux/falloc.h>
#include <string.h>
#include <sys/syscall.h>

#include "cluster/trace.h"
#include "disk/content.h"
#include "disk/space.h"
#include "disk/sync-calls.h"
#include "disk/write-calls.h"
#include "support/posix.h"
#include "tracing/tracee.h"

bool setDiskFault(Disk *disk, const char *kind, u64 amount) {
  DiskFaults *faults = &disk->faults;
  findAllMappedWrites(disk); // they came before the change
  if (strcmp(kind, "slow") == 0) {
    faults->maxSyncTime = amount * MILLISECONDS;
    if (amount == 0) hurrySyncs(disk->machine);
  } else if (strcmp(kind, "full") == 0 && amount <= NO_NEW_SECTORS) {
    faults->space = (Space)amount;
  } else if (strcmp(kind, "write-errors") == 0) {
    faults->writeErrors = amount;
  } else if (strcmp(kind, "sync-errors") == 0) {
    faults->syncErrors = amount;
  } else {
    return false;
  }
  return true;
}

int noticeFailedCall(const Thread *thread, int error) {
  traceProcess(thread->process, "gets %s", error == EIO ? "EIO" : "ENOSPC");
  countFailedCall(thread->process->machine->disk);
  return -error;
}

static bool refuse(Thread *thread, int error) {
  answerCall(thread, noticeFailedCall(thread, error));
  return true;
}

/** Like Linux, writes the part that fits, and fails only if nothing does. */
static bool failWrite(Thread *thread, Disk *disk) {
  ARGUMENTS(thread, descriptor, data, size);
  Range range;
  off_t fileSize;
  const File *file = findWrittenRange(thread, &range, &fileSize);
  if (file == NULL || range.start == range.end) return false;
  if (disk->faults.writeErrors > 0) {
    disk->faults.writeErrors--;
    return refuse(thread, EIO);
  }
  const off_t limit = endOfSpaceForWrite(file, range.start, fileSize);
  if (range.end <= limit) return false;
  if (range.start >= limit || (callNumber(thread) != SYS_write && callNumber(thread) != SYS_pwrite64))
    return refuse(thread, ENOSPC);
  args.size = (u64)(limit - range.start);
  countFailedCall(disk);
  changeCall(thread, callNumber(thread), args.all, NULL);
  return false;
}

static bool allocatesBlocks(const Thread *thread) {
  ARGUMENTS(thread, descriptor, mode, offset, size);
  struct stat status;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  const File *file = fstat(borrowed, &status) == 0 ? inodeFor(&status)->file : NULL;
  return (args.mode & FALLOC_FL_PUNCH_HOLE) == 0 && file != NULL &&
         !isAllocated(file, (Range){(off_t)args.offset, (off_t)(args.offset + args.size)});
}

bool failDiskCall(Thread *thread, DiskCallKind kind) {
  Disk *disk = thread->process->machine->disk;
  const DiskFaults *faults = &disk->faults;
  if (kind == WRITE) return (faults->space != HAS_SPACE || faults->writeErrors > 0) && failWrite(thread, disk);
  if (faults->space == HAS_SPACE) return false;
  const bool needsSpace = kind == MAKE_DIRECTORY || (kind == CREATE && faults->space == NO_WRITES) ||
                          (kind == ALLOCATE && allocatesBlocks(thread));
  return needsSpace && refuse(thread, ENOSPC);
}
