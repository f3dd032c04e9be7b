#include "syscalls/read-write.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/uio.h>
#include <unistd.h>

#include "disk/disk-calls.h"
#include "network/udp.h"
#include "support/fail.h"
#include "syscalls/known-streams.h"
#include "syscalls/poll.h"
#include "syscalls/waits.h"
#include "tracing/tracee.h"

enum { PIPE_PART = 4096, SOCKET_PART = 65536, MAX_RANDOM = 256 };
#define LOOK_AGAIN MILLISECONDS

static void answerRandom(Thread *thread, u64 to, size_t size) {
  unsigned char bytes[MAX_RANDOM];
  if (size > sizeof bytes) size = sizeof bytes;
  drawBytes(&thread->process->machine->random, bytes, size);
  answerCall(thread, writeMemory(thread, to, bytes, size) ? (long)size : -EFAULT);
}

void callGetrandom(Thread *thread) {
  answerRandom(thread, thread->call.rdi, thread->call.rsi);
}

static bool isRandomDevice(const struct stat *file) {
  return S_ISCHR(file->st_mode) && (file->st_rdev == makedev(1, 8) || file->st_rdev == makedev(1, 9));
}

static void answerRandomDevice(Thread *thread) {
  const Registers *call = &thread->call;
  struct iovec first = {(void *)call->rsi, call->rdx};
  if (call->orig_rax == SYS_readv && !readMemory(thread, call->rsi, &first, sizeof first)) first.iov_len = 0;
  answerRandom(thread, (u64)first.iov_base, first.iov_len);
}

/** When a blocking call gives up: SO_RCVTIMEO or SO_SNDTIMEO. */
static u64 socketDeadline(const Thread *thread, int socket, int option) {
  struct timeval limit = {0, 0};
  socklen_t size = sizeof limit;
  getsockopt(socket, SOL_SOCKET, option, &limit, &size);
  const u64 duration = (u64)limit.tv_sec * SECONDS + (u64)limit.tv_usec * MICROSECONDS;
  return duration == 0 ? FOREVER : momentAfter(thread->process->machine->clock, duration);
}

static void callUnlessLate(Thread *thread, int readyCount) {
  if (readyCount > 0)
    callNow(thread, readyCount);
  else
    wake(thread, -EAGAIN);
}

static int messageFlags(const Registers *call) {
  if (call->orig_rax == SYS_recvfrom || call->orig_rax == SYS_sendto) return (int)call->r10;
  return call->orig_rax == SYS_recvmsg || call->orig_rax == SYS_sendmsg ? (int)call->rdx : 0;
}

/** MSG_WAITALL would wait in the kernel for the rest. */
static bool isIncomplete(const Thread *thread, int socket) {
  int available = 0;
  struct pollfd ends = {socket, POLLRDHUP, 0};
  if (thread->call.orig_rax != SYS_recvfrom || (thread->call.r10 & MSG_WAITALL) == 0) return false;
  ioctl(socket, FIONREAD, &available);
  return (u64)available < thread->call.rdx && poll(&ends, 1, 0) == 0;
}

/** What a borrowed descriptor is, for the thread's call. */
typedef struct {
  struct stat file;
  bool isChannel; // a socket, a pipe, or one without a file, as of `eventfd`
  bool isDatagram, mayWait;
} Kind;

static Kind kindOf(const Thread *thread, int descriptor) {
  Kind kind = {0};
  if (fstat(descriptor, &kind.file) != 0) return kind;
  const mode_t mode = kind.file.st_mode;
  kind.isChannel = S_ISSOCK(mode) || S_ISFIFO(mode) || mode >> 12 == 0;
  if (!kind.isChannel) return kind;
  const bool isBlocking = (fcntl(descriptor, F_GETFL) & O_NONBLOCK) == 0;
  kind.isDatagram = S_ISSOCK(mode) && isDatagram(descriptor);
  kind.mayWait = isBlocking && (messageFlags(&thread->call) & MSG_DONTWAIT) == 0;
  if (!isBlocking && !kind.isDatagram) rememberStream(thread);
  return kind;
}

/** Until the descriptor is ready, or the time limit of the socket has passed. */
static void waitFor(Thread *thread, int descriptor, mode_t mode, short events, int timeLimit) {
  watchDescriptor(thread, descriptor, events);
  waitForDescriptors(thread, S_ISSOCK(mode) ? socketDeadline(thread, descriptor, timeLimit) : FOREVER, callUnlessLate);
}

void callRead(Thread *thread) {
  const int descriptor = isKnownStream(thread) ? -1 : borrowDescriptor(thread, (int)thread->call.rdi);
  if (descriptor < 0) return; // the kernel answers
  const Kind kind = kindOf(thread, descriptor);
  const bool isRead = thread->call.orig_rax == SYS_read || thread->call.orig_rax == SYS_readv;
  if (isRandomDevice(&kind.file)) answerRandomDevice(thread);
  if (kind.isDatagram && !isRead) receiveDatagram(thread);
  if (kind.mayWait && !isIncomplete(thread, descriptor)) {
    waitFor(thread, descriptor, kind.file.st_mode, POLLIN, SO_RCVTIMEO);
    return;
  }
  if (kind.mayWait) park(thread, ASLEEP, now() + LOOK_AGAIN, wakeToRepeat);
  close(descriptor);
}

/** The part of a write that begins after `written` bytes. */
static struct iovec partAfter(const Thread *thread, size_t written, size_t *total) {
  const Registers *call = &thread->call;
  if (call->orig_rax != SYS_writev) {
    *total = call->rdx;
    return (struct iovec){(char *)call->rsi + written, call->rdx - written};
  }
  struct iovec part = {NULL, 0};
  *total = 0;
  for (u64 i = 0; i < call->rdx; i++) {
    struct iovec next;
    if (!readMemory(thread, call->rsi + i * sizeof next, &next, sizeof next)) break;
    if (part.iov_len == 0 && *total + next.iov_len > written)
      part = (struct iovec){(char *)next.iov_base + (written - *total), next.iov_len - (written - *total)};
    *total += next.iov_len;
  }
  return part;
}

static void finishPart(Thread *thread, long result) {
  size_t total;
  partAfter(thread, 0, &total);
  if (result < 0) {
    if (thread->written > 0) setResult(thread, (long)thread->written);
    return;
  }
  thread->written += (size_t)result;
  if (thread->written >= total || result == 0) {
    setResult(thread, (long)thread->written);
    return;
  }
  thread->deadline = FOREVER;
  wakeToRepeat(thread);
}

/** Longer writes are done in parts that fit as soon as the descriptor is ready. */
static void writeInParts(Thread *thread, size_t longest) {
  Registers registers = thread->call;
  size_t total;
  thread->written = isRepeated(thread) ? thread->kept.written : 0;
  struct iovec part = partAfter(thread, thread->written, &total);
  if (registers.orig_rax == SYS_sendmsg || total <= longest) return;
  if (registers.orig_rax == SYS_writev) registers.orig_rax = SYS_write;
  registers.rsi = (u64)part.iov_base;
  registers.rdx = part.iov_len < longest ? part.iov_len : longest;
  changeCall(thread, &registers, finishPart);
}

void callWrite(Thread *thread) {
  const int descriptor = isKnownStream(thread) ? -1 : borrowDescriptor(thread, (int)thread->call.rdi);
  if (descriptor < 0) return;
  const Kind kind = kindOf(thread, descriptor);
  const mode_t mode = kind.file.st_mode;
  if (kind.mayWait && !kind.isDatagram && (S_ISSOCK(mode) || S_ISFIFO(mode))) {
    writeInParts(thread, S_ISFIFO(mode) ? PIPE_PART : SOCKET_PART);
    waitFor(thread, descriptor, mode, POLLOUT, SO_SNDTIMEO);
    return;
  }
  if (kind.isDatagram) sendDatagram(thread, descriptor);
  if (S_ISREG(mode)) beforeWrite(thread, descriptor);
  close(descriptor);
}
