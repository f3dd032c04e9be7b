#include "syscalls/read-write.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <termios.h>
#include <unistd.h>

#include "blocking/known-streams.h"
#include "blocking/parking.h"
#include "blocking/poll.h"
#include "blocking/waits.h"
#include "disk/write-calls.h"
#include "network/socket-state.h"
#include "network/udp.h"
#include "support/posix.h"
#include "tracing/buffers.h"
#include "tracing/tracee.h"
#include "tracing/unsupported.h"

/** This many bytes can be written without blocking once a pipe or socket is writable. */
enum { PIPE_PART = 4096, SOCKET_PART = 16384 };
enum { KNOWN_RANDOM_FLAGS = 7 };
#define PEEK_RETRY MILLISECONDS

static void answerRandom(Thread *thread, const Buffers *buffers) {
  unsigned char bytes[4096];
  size_t done = 0;
  for (struct iovec part; (part = partAfter(thread, buffers, done)).iov_len > 0;) {
    const size_t size = part.iov_len < sizeof bytes ? part.iov_len : sizeof bytes;
    drawBytes(entropyOf(thread), bytes, size);
    if (!writeMemory(thread, (u64)part.iov_base, bytes, size)) {
      answerCall(thread, done > 0 ? (long)done : -EFAULT);
      return;
    }
    done += size;
  }
  answerCall(thread, (long)done);
}

void callGetrandom(Thread *thread) {
  ARGUMENTS(thread, buffer, size, flags);
  if (((unsigned)args.flags & ~(unsigned)KNOWN_RANDOM_FLAGS) != 0) return; // the kernel reports the error
  answerRandom(thread, &(Buffers){.data = args.buffer, .count = args.size});
}

static bool isRandomDevice(const struct stat *file) {
  return S_ISCHR(file->st_mode) && (file->st_rdev == makedev(1, 8) || file->st_rdev == makedev(1, 9));
}

void callReadAt(Thread *thread) {
  ARGUMENTS(thread, descriptor, data, count);
  struct stat status;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  if (fstat(borrowed, &status) == 0 && isRandomDevice(&status))
    answerRandom(thread, &(Buffers){.isVector = callNumber(thread) != SYS_pread64, .data = args.data, .count = args.count});
}

/** Whether it is a terminal whose reads wait for input. The settings that a master reports are those of its other end. */
static bool isWaitingTerminal(int borrowed, const struct stat *file) {
  struct termios settings;
  if (!S_ISCHR(file->st_mode) || tcgetattr(borrowed, &settings) != 0) return false;
  return file->st_rdev == makedev(5, 2) || (settings.c_lflag & ICANON) != 0 || settings.c_cc[VMIN] > 0;
}

/** The descriptor in the first argument of the thread's call. */
typedef struct {
  int borrowed; // -1: the kernel handles the call
  struct stat status;
  Socket *socket; // NULL: not an Internet socket
  int accessMode;
  bool isDatagram, mayWait;
} Target;

static bool isSendToAddress(const Thread *thread) {
  Buffers buffers;
  const long call = callNumber(thread);
  return (call == SYS_sendto || call == SYS_sendmsg) && buffersOfCall(thread, &buffers) && buffers.name != 0;
}

/** A message header with only the data of the call. */
static u64 plainHeader(Thread *thread, const Buffers *buffers) {
  const struct msghdr parts = {.msg_iov = (void *)buffers->data, .msg_iovlen = (int)buffers->count};
  return scratchMemory(thread, &parts, sizeof parts);
}

/** TCP ignores the address, which a Unix socket would refuse. */
static void dropAddress(Thread *thread) {
  ARGUMENTS(thread, descriptor, data, size, flags, name, nameSize);
  Buffers buffers;
  if (!buffersOfCall(thread, &buffers)) return;
  if (buffers.isVector) args.data = plainHeader(thread, &buffers);
  args.name = args.nameSize = 0;
  changeCall(thread, callNumber(thread), args.all, NULL);
}

static Target inspect(const Thread *thread) {
  ARGUMENTS(thread, descriptor);
  const bool isLeftToKernel = isKnownStream(thread) && !isSendToAddress(thread);
  Target target = {.borrowed = isLeftToKernel ? -1 : borrowDescriptor(thread, (int)args.descriptor)};
  if (target.borrowed < 0 || fstat(target.borrowed, &target.status) != 0) return target;
  const mode_t mode = target.status.st_mode;
  const bool isAnonymous = (mode & S_IFMT) == 0; // `eventfd` and the like
  if (!S_ISSOCK(mode) && !S_ISFIFO(mode) && !isAnonymous && !isWaitingTerminal(target.borrowed, &target.status)) return target;
  thread->process->usesTerminal |= S_ISCHR(mode);
  const int flags = fcntl(target.borrowed, F_GETFL);
  const bool isBlocking = (flags & O_NONBLOCK) == 0;
  target.accessMode = flags & O_ACCMODE;
  target.socket = S_ISSOCK(mode) ? findSocket(target.status.st_ino) : NULL;
  target.isDatagram = target.socket != NULL && target.socket->kind != INTERNET_STREAM;
  target.mayWait = isBlocking && (messageFlags(thread) & MSG_DONTWAIT) == 0;
  const bool hasError = target.socket != NULL && target.socket->pendingError != 0;
  if (!isBlocking && !target.isDatagram && !hasError) rememberStream(thread);
  return target;
}

/** Hands the borrowed descriptor over to the wait. */
static void waitFor(Thread *thread, Target *target, short events, void (*whenReady)(Thread *, int)) {
  const int option = events == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO;
  const u64 deadline = S_ISSOCK(target->status.st_mode) ? socketDeadline(thread, target->borrowed, option) : FOREVER;
  watchDescriptor(thread, target->borrowed, events);
  target->borrowed = -1;
  waitForDescriptors(thread, deadline, whenReady);
}

/** Returns false if the socket has no pending error. Bytes transferred before the error are reported first. */
static bool reportSocketError(Thread *thread, const Target *target) {
  if (target->socket == NULL || target->socket->pendingError == 0) return false;
  answerCall(thread, thread->written > 0 ? (long)thread->written : -takeSocketError(target->socket, target->borrowed));
  return true;
}

static size_t sizeOfCall(const Thread *thread) {
  Buffers buffers;
  if (callNumber(thread) != SYS_sendfile) return buffersOfCall(thread, &buffers) ? totalSize(thread, &buffers) : 0;
  ARGUMENTS(thread, output, input, offset, size);
  return args.size;
}

/** A blocking call is split into nonblocking parts, and is restarted until all bytes are transferred. */
static void finishPart(Thread *thread, long result) {
  if (result > 0) thread->written += (size_t)result;
  if (result == -EAGAIN || (result > 0 && thread->written < sizeOfCall(thread)))
    wakeToRepeat(thread);
  else if (thread->written > 0)
    setResult(thread, (long)thread->written);
}

/** Rewrites the call to transfer as much of the remainder as possible without blocking. */
static void transferSocketPart(Thread *thread, const Buffers *buffers, bool isSend) {
  ARGUMENTS(thread, descriptor);
  const u64 flags = (u64)((messageFlags(thread) & ~MSG_WAITALL) | MSG_DONTWAIT);
  // The first part keeps the form of the call: it may carry control data, or be a whole datagram.
  if (buffers->isVector && thread->written == 0) {
    const u64 header = buffers->header != 0 ? buffers->header : plainHeader(thread, buffers);
    changeCall(thread, isSend ? SYS_sendmsg : SYS_recvmsg, (Arguments){{args.descriptor, header, flags}}, finishPart);
    return;
  }
  const struct iovec part = partAfter(thread, buffers, thread->written);
  Arguments arguments = {{args.descriptor, (u64)part.iov_base, part.iov_len, flags}};
  if (thread->written == 0) {
    arguments.at[4] = buffers->name;
    arguments.at[5] = isSend ? buffers->nameSize : buffers->nameSizeAddress;
  }
  changeCall(thread, isSend ? SYS_sendto : SYS_recvfrom, arguments, finishPart);
}

static int availableBytes(int borrowed) {
  int available = 0;
  ioctl(borrowed, FIONREAD, &available);
  return available;
}

static bool waitsForAll(const Thread *thread, int borrowed) {
  int type = 0;
  socklen_t size = sizeof type;
  if ((messageFlags(thread) & MSG_WAITALL) == 0 || callNumber(thread) == SYS_recvmmsg) return false;
  return getsockopt(borrowed, SOL_SOCKET, SO_TYPE, &type, &size) == 0 && type == SOCK_STREAM;
}

/** MSG_WAITALL with MSG_PEEK: the bytes stay in the socket, so no event tells when there are enough. */
static void peekAll(Thread *thread, const Target *target) {
  struct pollfd hangup = {target->borrowed, POLLRDHUP, 0};
  const size_t available = (size_t)availableBytes(target->borrowed);
  if (available >= sizeOfCall(thread) || poll(&hangup, 1, 0) > 0) return;
  park(thread, ASLEEP, now() + PEEK_RETRY, wakeToRepeat);
}

static void readBlocking(Thread *thread, Target *target) {
  Buffers buffers;
  if (callNumber(thread) == SYS_recvmmsg) { // on a Unix socket, return the available messages
    ARGUMENTS(thread, descriptor, messages, count, flags);
    args.flags |= MSG_DONTWAIT;
    changeCall(thread, SYS_recvmmsg, args.all, NULL);
  } else if (waitsForAll(thread, target->borrowed) && buffersOfCall(thread, &buffers)) {
    if ((messageFlags(thread) & MSG_PEEK) != 0) {
      peekAll(thread, target);
      return;
    }
    transferSocketPart(thread, &buffers, false);
  }
  waitFor(thread, target, POLLIN, callUnlessTimedOut);
}

static void repeatUnlessTimedOut(Thread *thread, int readyCount) {
  if (readyCount > 0)
    wakeToRepeat(thread);
  else
    callUnlessTimedOut(thread, 0);
}

static void readDatagrams(Thread *thread, Target *target) {
  ARGUMENTS(thread, descriptor, messages, count, flags, timeout); // of `recvmmsg`
  const long result = receiveDatagrams(thread, target->socket, target->borrowed);
  const bool hasEnough = thread->written > 0 && ((args.flags & MSG_WAITFORONE) != 0 || args.timeout != 0);
  if (result == -EAGAIN && target->mayWait && !hasEnough)
    waitFor(thread, target, POLLIN, repeatUnlessTimedOut);
  else
    answerCall(thread, thread->written > 0 ? (long)thread->written : result);
}

/** Calls that the kernel ends without waiting, although the descriptor never becomes ready for them. */
static bool failsAtOnce(const Thread *thread, const Target *target, short events) {
  if (S_ISSOCK(target->status.st_mode)) return (messageFlags(thread) & MSG_ERRQUEUE) != 0 || isListening(target->borrowed);
  return target->accessMode == (events == POLLIN ? O_WRONLY : O_RDONLY);
}

void callRead(Thread *thread) {
  Target target = inspect(thread);
  Buffers buffers;
  if (target.borrowed < 0) return;
  const bool hasError = target.socket != NULL && target.socket->pendingError != 0;
  if (isRandomDevice(&target.status) && buffersOfCall(thread, &buffers))
    answerRandom(thread, &buffers);
  else if (target.isDatagram)
    readDatagrams(thread, &target);
  else if (hasError && availableBytes(target.borrowed) == 0)
    reportSocketError(thread, &target);
  else if (target.mayWait && !failsAtOnce(thread, &target, POLLIN))
    readBlocking(thread, &target);
  closeDescriptor(&target.borrowed);
}

static void writeBlocking(Thread *thread, Target *target) {
  const bool isPipe = S_ISFIFO(target->status.st_mode);
  const size_t maxPart = isPipe ? PIPE_PART : SOCKET_PART, rest = sizeOfCall(thread) - thread->written;
  const bool fits = thread->written == 0 && rest <= maxPart;
  Buffers buffers;
  if (!fits && callNumber(thread) == SYS_sendfile) {
    ARGUMENTS(thread, output, input, offset, size);
    args.size = rest < maxPart ? rest : maxPart;
    changeCall(thread, SYS_sendfile, args.all, finishPart);
  } else if (!fits && buffersOfCall(thread, &buffers) && !isPipe) {
    if (target->socket != NULL) buffers.header = buffers.name = buffers.nameSize = 0;
    transferSocketPart(thread, &buffers, true);
  } else if (!fits && isPipe) {
    ARGUMENTS(thread, descriptor, data, size);
    const struct iovec part = partAfter(thread, &buffers, thread->written);
    args.data = (u64)part.iov_base;
    args.size = part.iov_len < maxPart ? part.iov_len : maxPart;
    changeCall(thread, SYS_write, args.all, finishPart);
  }
  waitFor(thread, target, POLLOUT, callUnlessTimedOut);
}

void callWrite(Thread *thread) {
  Target target = inspect(thread);
  const mode_t mode = target.status.st_mode;
  if (target.borrowed < 0) return;
  if (target.socket != NULL && !target.isDatagram && isSendToAddress(thread)) dropAddress(thread);
  if (target.isDatagram)
    answerCall(thread,
               callNumber(thread) == SYS_sendfile ? -EINVAL : sendDatagrams(thread, target.socket, target.borrowed));
  else if (S_ISREG(mode) &&
           (callNumber(thread) == SYS_write || callNumber(thread) == SYS_writev || callNumber(thread) == SYS_sendfile))
    trackWrite(thread, target.borrowed, &target.status);
  else if (callNumber(thread) == SYS_sendmmsg && target.mayWait)
    refuseUnsupported(thread, "sendmmsg on a blocking TCP or Unix socket", ENOSYS);
  else if (!reportSocketError(thread, &target) && target.mayWait && (S_ISSOCK(mode) || S_ISFIFO(mode)) &&
           !failsAtOnce(thread, &target, POLLOUT))
    writeBlocking(thread, &target);
  closeDescriptor(&target.borrowed);
}
