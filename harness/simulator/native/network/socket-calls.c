#include "network/socket-calls.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "blocking/poll.h"
#include "network/connection.h"
#include "network/interface-calls.h"
#include "network/socket-state.h"
#include "network/tcp.h"
#include "network/udp.h"
#include "support/posix.h"
#include "tracing/tracee.h"
#include "tracing/unsupported.h"

enum { TYPE_MASK = 15 };

static void finishSocket(Thread *thread, long result) {
  ARGUMENTS(thread, family, type, protocol);
  if (result < 0) return;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)result);
  const bool isStream = (args.type & TYPE_MASK) == SOCK_STREAM, isKernel = (int)args.family == AF_NETLINK;
  const SocketKind kind = isKernel ? KERNEL_MESSAGES : isStream ? INTERNET_STREAM : INTERNET_DATAGRAMS;
  const int protocol = isKernel ? (int)args.protocol : isStream ? IPPROTO_TCP : IPPROTO_UDP;
  addSocket(borrowed, &(Socket){.kind = kind, .isIpv6 = (int)args.family == AF_INET6, .protocol = protocol});
  if (isKernel) nameKernelSocket(thread, borrowed);
}

// As in a default Docker container, IPv6 sockets exist and can use IPv4, but the only IPv6 address is `::1`.
void callSocket(Thread *thread) {
  ARGUMENTS(thread, family, type, protocol);
  const int family = (int)args.family;
  const bool asksKernel = family == AF_NETLINK && ((int)args.protocol == NETLINK_ROUTE || (int)args.protocol == NETLINK_SOCK_DIAG);
  const bool isInternet = (family == AF_INET || family == AF_INET6) && (args.type & TYPE_MASK) <= SOCK_DGRAM;
  if (family == AF_UNIX) return;
  if (!asksKernel && !isInternet) {
    refuseUnsupported(thread, "socket other than TCP, UDP or Unix", EAFNOSUPPORT);
    return;
  }
  if (asksKernel) args.type = SOCK_DGRAM | (args.type & ~(u64)TYPE_MASK);
  changeCall(thread, SYS_socket, (Arguments){{AF_UNIX, args.type, 0}}, finishSocket);
}

void callBind(Thread *thread) {
  ARGUMENTS(thread, descriptor, address, size);
  SocketAddress address;
  const int family = readAddress(thread, args.address, args.size, &address);
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  Socket *socket = socketOf(borrowed);
  if (socket == NULL) return;
  const long result = socket->kind == KERNEL_MESSAGES ? 0 // it has its name already
                      : family == AF_INET             ? bindSocket(thread->process->machine, socket, borrowed, address)
                      : family == AF_INET6            ? -EADDRNOTAVAIL
                                                      : -EAFNOSUPPORT;
  if (result == 0) {
    socket->isBound = true;
    socket->requested = address;
  }
  answerCall(thread, result);
}

// The kernel makes the socket listen. Unlike an Internet socket, it would not take a free port.
void callListen(Thread *thread) {
  ARGUMENTS(thread, descriptor);
  SocketAddress address;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  const Socket *socket = socketOf(borrowed);
  if (socket != NULL && socket->kind == INTERNET_STREAM && socket->end == NULL && !localAddress(borrowed, &address))
    bindSocket(thread->process->machine, socket, borrowed, address);
}

void callConnect(Thread *thread) {
  ARGUMENTS(thread, descriptor, address, size);
  SocketAddress address;
  const int family = readDestination(thread, args.address, args.size, &address);
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  Socket *socket = socketOf(borrowed);
  Machine *target = destinationOf(thread->process->machine, address);
  if (socket == NULL) return;
  if (family == AF_INET6) {
    answerCall(thread, -EADDRNOTAVAIL);
  } else if (socket->kind != INTERNET_STREAM) {
    if (socket->kind == INTERNET_DATAGRAMS)
      connectDatagrams(thread, socket, borrowed, family == AF_INET ? address : (SocketAddress){0, 0});
    answerCall(thread, 0);
  } else if (family != AF_INET || target == NULL) {
    answerCall(thread, family != AF_INET ? -EAFNOSUPPORT : -ENETUNREACH);
  } else {
    connectStream(thread, socket, borrowed, target, address);
  }
}

static void finishAccept(Thread *thread, long result) {
  ARGUMENTS(thread, descriptor, address, sizeAddress);
  if (result < 0) return;
  CLOSED_AT_END listener = borrowDescriptor(thread, (int)args.descriptor);
  CLOSED_AT_END accepted = borrowDescriptor(thread, (int)result);
  const Socket *model = socketOf(listener);
  if (model == NULL) return;
  Socket *socket = addSocket(accepted, model);
  copyTimeouts(listener, accepted);
  returnAddress(thread, acceptStream(socket, accepted, (int)result), socket->isIpv6, args.address, args.sizeAddress);
}

void callAccept(Thread *thread) {
  ARGUMENTS(thread, descriptor, address, sizeAddress);
  const int listener = borrowDescriptor(thread, (int)args.descriptor);
  if (!isListening(listener)) { // the kernel reports the error
    closeDescriptor(&listener);
    return;
  }
  args.address = args.sizeAddress = 0;
  if (socketOf(listener) != NULL) changeCall(thread, callNumber(thread), args.all, finishAccept);
  if ((fcntl(listener, F_GETFL) & O_NONBLOCK) != 0) {
    close(listener);
    return;
  }
  watchDescriptor(thread, listener, POLLIN);
  waitForDescriptors(thread, socketDeadline(thread, listener, SO_RCVTIMEO), callUnlessTimedOut);
}

void callGetsockname(Thread *thread) {
  ARGUMENTS(thread, descriptor, address, sizeAddress);
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  const Socket *socket = socketOf(borrowed);
  SocketAddress address;
  if (socket == NULL) return;
  if (callNumber(thread) == SYS_getsockname) {
    address = ownAddress(thread->process->machine, socket, borrowed);
  } else if (!peerAddress(socket, &address)) {
    answerCall(thread, -ENOTCONN);
    return;
  }
  returnAddress(thread, address, socket->isIpv6, args.address, args.sizeAddress);
  answerCall(thread, 0);
}
