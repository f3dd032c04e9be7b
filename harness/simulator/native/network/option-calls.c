#include "network/option-calls.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <string.h>

#include "network/connection.h"
#include "network/known-options.h"
#include "network/socket-state.h"
#include "support/posix.h"
#include "tracing/tracee.h"
#include "tracing/unsupported.h"

enum {
  MIN_BUFFER_OPTION = 2304,
  MAX_BUFFER_OPTION = 4 << 20,
  DEFAULT_MSS = 536,
  ETHERNET_MSS = 1448,
  LOOPBACK_MSS = 32741
};

static bool isKeptByKernel(int level, int name) {
  return level == SOL_SOCKET &&
         (name == SO_RCVTIMEO || name == SO_SNDTIMEO || name == SO_TYPE || name == SO_ACCEPTCONN);
}

static bool isFlag(int level, int name) {
  if (level == IPPROTO_TCP) return name == TCP_NODELAY || name == TCP_CORK;
  return level == SOL_SOCKET && (name == SO_KEEPALIVE || name == SO_REUSEADDR || name == SO_REUSEPORT ||
                                 name == SO_BROADCAST || name == SO_LINGER);
}

static bool isBufferSize(int level, int name) {
  return level == SOL_SOCKET && (name == SO_SNDBUF || name == SO_RCVBUF);
}

static bool isValid(const SocketOption *option) {
  const int name = option->name, value = option->value[0];
  if (option->level == IPPROTO_UDP && name == SEGMENT_SIZE) return value >= 0 && value <= UINT16_MAX;
  if (option->level != IPPROTO_TCP) return true;
  if (name == TCP_KEEPIDLE || name == TCP_KEEPINTVL) return value >= 1 && value <= 32767;
  if (name == TCP_KEEPCNT) return value >= 1 && value <= 127;
  if (name == TCP_SYNCNT) return value >= 1 && value <= 127;
  return name != TCP_USER_TIMEOUT || value >= 0;
}

static long applyOption(Socket *socket, int borrowed, SocketOption option) {
  int *value = &option.value[0];
  if (option.level == IPPROTO_UDP && socket->protocol != IPPROTO_UDP) return -ENOPROTOOPT;
  if (!isValid(&option)) return -EINVAL;
  if (isFlag(option.level, option.name)) *value = *value != 0;
  if (isBufferSize(option.level, option.name)) // Linux doubles it
    *value = *value < 0 || *value > MAX_BUFFER_OPTION ? 2 * MAX_BUFFER_OPTION
             : *value < MIN_BUFFER_OPTION / 2         ? MIN_BUFFER_OPTION
                                                      : 2 * *value;
  setOption(socket, option);
  End *end = socket->end;
  if (end == NULL || !end->isSending) return 0;
  if (isBufferSize(option.level, option.name)) sizeBuffers(end, borrowed);
  checkTimeouts(end);
  return 0;
}

/** `error` is 0 if the option is ignored. */
static void noteOption(Thread *thread, const char *call, int level, int name, int error) {
  char what[80];
  snprintf(what, sizeof what, "%s with option %d of level %d", call, name, level);
  noteUnsupported(thread, what, error);
}

/** Behaves like a kernel without the option. False if it is not refused. */
static bool refuseOption(Thread *thread, const char *call, int level, int name) {
  if (!isRefusedOption(level, name)) return false;
  answerCall(thread, -ENOPROTOOPT);
  noteOption(thread, call, level, name, ENOPROTOOPT);
  return true;
}

void callSetsockopt(Thread *thread) {
  ARGUMENTS(thread, descriptor, level, name, value, size);
  SocketOption option = {(int)args.level, (int)args.name, {0, 0}};
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  Socket *socket = socketOf(borrowed);
  if (socket == NULL || isKeptByKernel(option.level, option.name)) return;
  const size_t size = (socklen_t)args.size < sizeof option.value ? (socklen_t)args.size : sizeof option.value;
  const bool isReadable = size == 0 || readMemory(thread, args.value, option.value, size);
  if (isReadable && refuseOption(thread, "setsockopt", option.level, option.name)) return;
  if (isReadable && !canSetOption(&option)) noteOption(thread, "setsockopt", option.level, option.name, 0);
  answerCall(thread, isReadable ? applyOption(socket, borrowed, option) : -EFAULT);
}

static int segmentSize(const End *end) {
  return end == NULL ? DEFAULT_MSS : end->machine == end->peer->machine ? LOOPBACK_MSS : ETHERNET_MSS;
}

static int numericOption(Socket *socket, int borrowed, int level, int name) {
  if (level == IPPROTO_TCP && name == TCP_MAXSEG) return segmentSize(socket->end);
  if (level != SOL_SOCKET) return optionValue(socket, level, name);
  switch (name) {
    case SO_ERROR: return takeSocketError(socket, borrowed);
    case SO_DOMAIN: return socket->kind == KERNEL_MESSAGES ? AF_NETLINK : socket->isIpv6 ? AF_INET6 : AF_INET;
    case SO_PROTOCOL: return socket->protocol;
    default: return optionValue(socket, level, name);
  }
}

void callGetsockopt(Thread *thread) {
  ARGUMENTS(thread, descriptor, level, name, value, sizeAddress);
  const int level = (int)args.level, name = (int)args.name;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  Socket *socket = socketOf(borrowed);
  if (socket == NULL || isKeptByKernel(level, name)) return;
  if (refuseOption(thread, "getsockopt", level, name)) return;
  union {
    int numbers[2];
    char text[16];
    struct tcp_info info;
  } value;
  socklen_t size = sizeof(int), room;
  memset(&value, 0, sizeof value);
  if (level == IPPROTO_TCP && name == TCP_INFO) {
    value.info.tcpi_state = (uint8_t)tcpState(socket->end, borrowed);
    value.info.tcpi_snd_mss = value.info.tcpi_rcv_mss = (uint32_t)segmentSize(socket->end);
    size = sizeof value.info;
  } else if (level == IPPROTO_TCP && name == TCP_CONGESTION) {
    strcpy(value.text, "cubic");
    size = sizeof value.text;
  } else if (level == SOL_SOCKET && name == SO_LINGER) {
    const SocketOption *linger = findOption(socket, level, name);
    if (linger != NULL) memcpy(value.numbers, linger->value, sizeof value.numbers);
    size = sizeof value.numbers;
  } else if (level == IPPROTO_IP && name == IP_OPTIONS) {
    size = 0;
  } else {
    value.numbers[0] = numericOption(socket, borrowed, level, name);
  }
  const bool hasRoom = readMemory(thread, args.sizeAddress, &room, sizeof room);
  if (hasRoom && room < size) size = room;
  const bool isWritten = hasRoom && writeMemory(thread, args.value, &value, size) &&
                         writeMemory(thread, args.sizeAddress, &size, sizeof size);
  answerCall(thread, isWritten ? 0 : -EFAULT);
}
