#include "disk/submitted-writes.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <stdlib.h>
#include <unistd.h>

#include "disk/disk-faults.h"
#include "disk/paths.h"
#include "disk/space.h"
#include "disk/sync-calls.h"
#include "disk/write-calls.h"
#include "disk/written-bytes.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/buffers.h"
#include "tracing/tracee.h"

bool readRequest(const Thread *thread, u64 index, Request *request) {
  ARGUMENTS(thread, context, count, requests);
  return index < args.count && readMemory(thread, args.requests + index * sizeof(u64), &request->address, sizeof(u64)) &&
         readMemory(thread, request->address, &request->block, sizeof request->block);
}

bool isWriteRequest(const Request *request) {
  return request->block.aio_lio_opcode == IOCB_CMD_PWRITE || request->block.aio_lio_opcode == IOCB_CMD_PWRITEV;
}

bool isSynchronousRequest(const Thread *thread, const Request *request) {
  struct stat status;
  if (!isWriteRequest(request) || diskOf(thread) == NULL) return false;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)request->block.aio_fildes);
  return fstat(borrowed, &status) == 0 && inodeFor(&status)->file != NULL &&
         isSynchronous(fcntl(borrowed, F_GETFL), (u64)request->block.aio_rw_flags);
}

/** Returns 0 if no fault affects the write. */
static int findError(const File *file, Range range, bool isSync) {
  DiskFaults *faults = &file->disk->faults;
  u64 *errors = isSync && faults->writeErrors == 0 ? &faults->syncErrors : &faults->writeErrors;
  if (*errors == 0) return endOfSpace(file, range.start) < range.end ? ENOSPC : 0;
  --*errors;
  return EIO;
}

static void recordWrite(const Thread *thread, File *file, int borrowed, const Buffers *buffers, Range range) {
  const size_t size = (size_t)(range.end - range.start);
  char *bytes = allocate(size);
  beginChange(file, borrowed, range);
  if (file->descriptor >= 0 && copyFromBuffers(thread, buffers, bytes, size)) {
    makeWritable(file);
    endChange(pwrite(file->descriptor, bytes, size, range.start), false);
  }
  free(bytes);
}

// One call submits several requests. The simulator writes each itself to record it, and the kernel writes it again.
int trackSubmittedWrite(const Thread *thread, const Request *request) {
  enum { MAX_WRITE = 1 << 30 };
  const struct iocb *block = &request->block;
  struct stat status;
  CLOSED_AT_END borrowed = isWriteRequest(request) ? borrowDescriptor(thread, (int)block->aio_fildes) : -1;
  if (fstat(borrowed, &status) != 0 || !S_ISREG(status.st_mode)) return 0;
  const int openFlags = fcntl(borrowed, F_GETFL);
  File *file = modifyFile(thread, &status);
  const Buffers buffers = {
      .isVector = block->aio_lio_opcode == IOCB_CMD_PWRITEV, .data = block->aio_buf, .count = block->aio_nbytes};
  traceBuffers(thread, &buffers, false);
  const size_t size = totalSize(thread, &buffers);
  const bool appends = (openFlags & O_APPEND) != 0 || (block->aio_rw_flags & RWF_APPEND) != 0; // cannot be repeated
  const off_t start = appends ? status.st_size : block->aio_offset;
  const bool isValid = size > 0 && size <= MAX_WRITE && start >= 0 && start < INT64_MAX - MAX_WRITE;
  if (file == NULL || (openFlags & O_ACCMODE) == O_RDONLY || !isValid) return 0;

  const Range range = {start, start + (off_t)size};
  const bool isSync = isSynchronous(openFlags, (u64)block->aio_rw_flags);
  const int error = findError(file, range, isSync);
  if (error != 0) return noticeFailedCall(thread, error);
  allocateWritten(file, range);
  if (!appends) recordWrite(thread, file, borrowed, &buffers, range);
  if (appends || isSync) syncAtOnce(file->inode, appends ? WHOLE_FILE : range);
  if (isSync) file->disk->lastSyncAt = now();
  return 0;
}
