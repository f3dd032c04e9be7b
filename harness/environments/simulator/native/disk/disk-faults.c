#include "disk/disk-faults.h"

#include <errno.h>
#include <linux/falloc.h>
#include <string.h>
#include <sys/syscall.h>

#include "cluster/trace.h"
#include "disk/content.h"
#include "disk/sync-calls.h"
#include "disk/write-calls.h"
#include "support/posix.h"
#include "tracing/tracee.h"

bool setDiskFault(Disk *disk, const char *kind, u64 amount) {
  DiskFaults *faults = &disk->faults;
  if (strcmp(kind, "slow") == 0) {
    faults->maxSyncTime = amount * MILLISECONDS;
    if (amount == 0) hurrySyncs(disk->machine);
  } else if (strcmp(kind, "full") == 0 && amount <= NO_WRITES) {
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

static bool refuse(Thread *thread, int error) {
  traceProcess(thread->process, "gets %s", error == EIO ? "EIO" : "ENOSPC");
  thread->process->machine->disk->faults.failedCalls++;
  answerCall(thread, -error);
  return true;
}

static off_t endOfLastBlock(off_t size) {
  return (size + BLOCK - 1) / BLOCK * BLOCK;
}

/** Like Linux, writes the part that fits, and fails only if nothing does. */
static bool failWrite(Thread *thread, DiskFaults *faults) {
  ARGUMENTS(thread, descriptor, data, size);
  Range range;
  off_t fileSize;
  if (!findWrittenRange(thread, &range, &fileSize) || range.start == range.end) return false;
  if (faults->writeErrors > 0) {
    faults->writeErrors--;
    return refuse(thread, EIO);
  }
  const off_t limit = faults->space == NO_WRITES ? 0 : endOfLastBlock(fileSize);
  if (range.end <= limit) return false;
  if (range.start >= limit || (callNumber(thread) != SYS_write && callNumber(thread) != SYS_pwrite64))
    return refuse(thread, ENOSPC);
  args.size = (u64)(limit - range.start);
  faults->failedCalls++;
  changeCall(thread, callNumber(thread), args.all, NULL);
  return false;
}

static bool allocatesBlocks(const Thread *thread) {
  ARGUMENTS(thread, descriptor, mode, offset, size);
  struct stat status;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  return (args.mode & FALLOC_FL_PUNCH_HOLE) == 0 && fstat(borrowed, &status) == 0 &&
         args.offset + args.size > (u64)endOfLastBlock(status.st_size);
}

bool failDiskCall(Thread *thread, DiskCallKind kind) {
  DiskFaults *faults = &thread->process->machine->disk->faults;
  if (kind == WRITE) return (faults->space != HAS_SPACE || faults->writeErrors > 0) && failWrite(thread, faults);
  if (faults->space == HAS_SPACE) return false;
  const bool needsSpace = kind == MAKE_DIRECTORY || (kind == CREATE && faults->space == NO_WRITES) ||
                          (kind == ALLOCATE && allocatesBlocks(thread));
  return needsSpace && refuse(thread, ENOSPC);
}
