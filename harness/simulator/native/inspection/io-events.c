#include "inspection/io-events.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "disk/disk.h"
#include "inspection/journal.h"
#include "network/connection.h"
#include "support/posix.h"
#include "tracing/buffers.h"
#include "tracing/tracee.h"

/** Enough for a database's page. */
enum { MAX_BYTES = 8192 };

typedef enum { OTHER, READ, WRITE, WRITE_AT, SYNC, WAIT } CallKind;

static CallKind kindOf(const Thread *thread) {
  switch (callNumber(thread)) {
    case SYS_read: case SYS_readv: case SYS_recvfrom: case SYS_recvmsg: return READ;
    case SYS_write: case SYS_writev: case SYS_sendto: case SYS_sendmsg: case SYS_sendfile: return WRITE;
    case SYS_pwrite64: case SYS_pwritev: case SYS_pwritev2: return WRITE_AT;
    case SYS_fsync: case SYS_fdatasync: case SYS_sync: case SYS_syncfs: return SYNC;
    case SYS_msync: return (argumentsOf(thread).at[2] & MS_SYNC) != 0 ? SYNC : OTHER;
    case SYS_epoll_wait: case SYS_epoll_pwait: case SYS_poll: case SYS_ppoll: case SYS_select: case SYS_pselect6:
    case SYS_nanosleep: case SYS_clock_nanosleep: case SYS_futex: return WAIT;
    default: return OTHER;
  }
}

/** Adds the start of the bytes that the call transferred. A blocking call may have transferred some before. */
static void addPayload(const Thread *thread, size_t size) {
  static unsigned char bytes[MAX_BYTES];
  Buffers buffers;
  size_t length = 0;
  if (size > MAX_BYTES) size = MAX_BYTES;
  if (callNumber(thread) == SYS_sendfile || !buffersOfCall(thread, &buffers)) size = 0;
  buffers.isVector |= callNumber(thread) == SYS_pwritev || callNumber(thread) == SYS_pwritev2;
  while (length < size) {
    const struct iovec part = partAfter(thread, &buffers, thread->written + length);
    const size_t taken = part.iov_len < size - length ? part.iov_len : size - length;
    if (taken == 0 || !readMemory(thread, (u64)part.iov_base, bytes + length, taken)) break;
    length += taken;
  }
  addBytes("bytes", bytes, length);
}

static void addPath(int borrowed) {
  char link[64], path[4096];
  snprintf(link, sizeof link, "/proc/self/fd/%d", borrowed);
  if (readLink(link, path, sizeof path)) addText("path", path);
}

static void journalMessage(Thread *thread, const Socket *socket, long size) {
  const bool isReceive = kindOf(thread) == READ;
  if (socket == NULL || socket->kind == KERNEL_MESSAGES || size <= 0) return;
  if (isReceive && (messageFlags(thread) & MSG_PEEK) != 0) return;
  beginThreadEvent(isReceive ? "receive" : "send", thread);
  if (socket->end != NULL) {
    addNumber("connection", socket->end->connection->number);
    addNumber("side", socket->end - socket->end->connection->ends);
    addText("peer", socket->end->peer->machine->name);
  }
  addNumber("size", size);
  addPayload(thread, (size_t)size);
  endThreadEvent(thread);
}

static size_t requestedSize(const Thread *thread, long result) {
  ARGUMENTS(thread, descriptor, data, count);
  const long call = callNumber(thread);
  if (call == SYS_sendfile) return result < 0 ? 0 : (size_t)result;
  const Buffers buffers = {.isVector = call != SYS_write && call != SYS_pwrite64, .data = args.data, .count = args.count};
  return totalSize(thread, &buffers);
}

static void journalWrite(Thread *thread, int borrowed, const struct stat *status, long result) {
  ARGUMENTS(thread, descriptor, data, count, offset, offsetHigh, flags);
  const int openFlags = fcntl(borrowed, F_GETFL);
  const u64 writeFlags = callNumber(thread) == SYS_pwritev2 ? args.flags : 0;
  const size_t size = requestedSize(thread, result);
  const long written = result < 0 ? 0 : result;
  off_t offset = (off_t)args.offset;
  if ((openFlags & O_APPEND) != 0 || (writeFlags & RWF_APPEND) != 0)
    offset = status->st_size - written;
  else if (kindOf(thread) == WRITE || offset < 0)
    offset = lseek(borrowed, 0, SEEK_CUR) - written;
  beginThreadEvent("write", thread);
  addPath(borrowed);
  addNumber("offset", offset);
  addNumber("size", (long long)size);
  addNumber("result", result);
  if ((openFlags & O_DSYNC) != 0 || (writeFlags & (RWF_DSYNC | RWF_SYNC)) != 0) addNumber("isSynchronous", true);
  addPayload(thread, size);
  endThreadEvent(thread);
}

/** A sync without a path covers any file. */
static void beginSyncEvent(const char *kind, Thread *thread) {
  ARGUMENTS(thread, descriptor);
  const bool hasFile = callNumber(thread) == SYS_fsync || callNumber(thread) == SYS_fdatasync;
  CLOSED_AT_END borrowed = hasFile ? borrowDescriptor(thread, (int)args.descriptor) : -1;
  beginThreadEvent(kind, thread);
  if (borrowed >= 0) addPath(borrowed);
}

bool journalCall(Thread *thread) {
  const CallKind kind = kindOf(thread);
  thread->hasWaited |= kind == WAIT;
  if (kind == SYNC && !isOnController(thread)) {
    beginSyncEvent("sync", thread);
    endThreadEvent(thread);
  }
  return kind != OTHER && kind != WAIT;
}

void journalResult(Thread *thread, long result) {
  ARGUMENTS(thread, descriptor);
  struct stat status;
  if (result == -EAGAIN || result == -EINTR) return;
  if (kindOf(thread) == SYNC && !isOnController(thread)) {
    beginSyncEvent("synced", thread);
    addNumber("result", result);
    endThreadEvent(thread);
    return;
  }
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  if (fstat(borrowed, &status) != 0) return;
  if (S_ISSOCK(status.st_mode))
    journalMessage(thread, findSocket(status.st_ino), result);
  else if (S_ISREG(status.st_mode) && kindOf(thread) != READ && !isOnController(thread))
    journalWrite(thread, borrowed, &status, result);
}

void journalPowerLoss(const Machine *machine) {
  beginMachineEvent("power", machine);
  addText("losses", machine->disk == NULL || machine->disk->losses == NULL ? "" : machine->disk->losses);
  endEvent();
}
