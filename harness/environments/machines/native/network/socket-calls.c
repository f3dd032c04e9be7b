#include "network/socket-calls.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/netlink.h>
#include <netinet/in.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "network/interface-calls.h"
#include "network/tcp.h"
#include "network/udp.h"
#include "syscalls/poll.h"
#include "tracing/tracee.h"

enum { TYPE_MASK = 15 };

static void finishSocket(Thread *thread, long result) {
  if (result < 0) return;
  CLOSED_AT_END socket_ = borrowDescriptor(thread, (int)result);
  const bool isStream = (thread->call.rsi & TYPE_MASK) == SOCK_STREAM;
  const bool isKernel = thread->call.rdi == AF_NETLINK;
  markSocket(socket_, isKernel ? KERNEL_MESSAGES : isStream ? INTERNET_STREAM : INTERNET_DATAGRAMS);
  if (isKernel) nameKernelSocket(thread, socket_);
}

// IPv6 is answered as on a machine without it.
void callSocket(Thread *thread) {
  Registers registers = thread->call;
  const bool asksForInterfaces = registers.rdi == AF_NETLINK && registers.rdx == NETLINK_ROUTE;
  const bool isInternet = registers.rdi == AF_INET && (registers.rsi & TYPE_MASK) <= SOCK_DGRAM;
  if (registers.rdi == AF_UNIX) return;
  if (!asksForInterfaces && !isInternet) {
    answerCall(thread, -EAFNOSUPPORT);
    return;
  }
  if (asksForInterfaces) registers.rsi = SOCK_DGRAM | (registers.rsi & ~(u64)TYPE_MASK);
  registers.rdi = AF_UNIX;
  registers.rdx = 0;
  changeCall(thread, &registers, finishSocket);
}

static long bindTo(Machine *machine, int socket_, SocketAddress place) {
  const bool isStream = socketKind(socket_) == INTERNET_STREAM;
  const bool isOwn = machineAt(machine, place.address) == machine;
  if (!isOwn) return -EADDRNOTAVAIL;
  const bool choosesPort = place.port == 0;
  for (;;) {
    if (choosesPort) place.port = takePort(machine);
    const UnixName name = isStream ? listenerName(machine, place) : datagramName(machine, place);
    if (bind(socket_, (const void *)&name.name, name.size) == 0) return 0;
    if (!choosesPort || errno != EADDRINUSE) return -errno;
  }
}

void callBind(Thread *thread) {
  SocketAddress place;
  const int family = readAddress(thread, thread->call.rsi, thread->call.rdx, &place);
  CLOSED_AT_END socket_ = borrowDescriptor(thread, (int)thread->call.rdi);
  if (family == AF_NETLINK)
    answerCall(thread, 0); // it has its name already
  else if (socketKind(socket_) != NOT_INTERNET)
    answerCall(thread, family == AF_INET ? bindTo(thread->process->machine, socket_, place) : -EAFNOSUPPORT);
}

void callConnect(Thread *thread) {
  SocketAddress place;
  const int family = readAddress(thread, thread->call.rsi, thread->call.rdx, &place);
  const int descriptor = (int)thread->call.rdi;
  CLOSED_AT_END socket_ = borrowDescriptor(thread, descriptor);
  const SocketKind kind = socketKind(socket_);
  Machine *target = machineAt(thread->process->machine, place.address);
  if (kind == INTERNET_DATAGRAMS) {
    connectDatagrams(thread, socket_, family == AF_INET ? place : (SocketAddress){0, 0});
    answerCall(thread, 0);
  }
  if (kind != INTERNET_STREAM) return;
  const long result = family != AF_INET ? -EAFNOSUPPORT
                      : target == NULL  ? -ENETUNREACH
                                        : openConnection(thread, descriptor, target, place);
  if (result != WAITS) answerCall(thread, result);
}

static void finishAccept(Thread *thread, long result) {
  if (result < 0) return;
  const Registers *call = &thread->call;
  CLOSED_AT_END socket_ = borrowDescriptor(thread, (int)result);
  UnixName name = {.size = sizeof name.name};
  SocketAddress client;
  getpeername(socket_, (void *)&name.name, &name.size);
  if (addressOfName(&name, &client)) {
    widenSocket(socket_);
    noteAccepted(socket_, (int)result);
    markSocket(socket_, INTERNET_STREAM);
    returnAddress(thread, client, call->rsi, call->rdx, sizeof(struct sockaddr_in));
  }
}

void callAccept(Thread *thread) {
  const int listener = borrowDescriptor(thread, (int)thread->call.rdi);
  if (listener < 0) return;
  finishCall(thread, finishAccept);
  if ((fcntl(listener, F_GETFL) & O_NONBLOCK) != 0) {
    close(listener);
    return;
  }
  watchDescriptor(thread, listener, POLLIN);
  waitForDescriptors(thread, FOREVER, callNow);
}

/** The address of the socket, or of its peer. Returns 0 or an error. */
static long addressOf(const Machine *machine, int socket_, bool isPeer, SocketAddress *place) {
  UnixName name = {.size = sizeof name.name};
  *place = (SocketAddress){0, 0};
  if (isPeer && socketKind(socket_) == INTERNET_DATAGRAMS) return datagramPeer(socket_, place) ? 0 : -ENOTCONN;
  const int failed = isPeer ? getpeername(socket_, (void *)&name.name, &name.size)
                            : getsockname(socket_, (void *)&name.name, &name.size);
  if (failed) return -errno;
  addressOfName(&name, place);
  // A server that listens at all addresses was reached at one of them, and a client of datagrams sends from one.
  name.size = sizeof name.name;
  SocketAddress peer;
  if (place->address == 0 && place->port != 0 &&
      (getpeername(socket_, (void *)&name.name, &name.size) == 0 || datagramPeer(socket_, &peer)))
    place->address = machine->address;
  return 0;
}

void callGetsockname(Thread *thread) {
  const Registers *call = &thread->call;
  CLOSED_AT_END socket_ = borrowDescriptor(thread, (int)call->rdi);
  if (socketKind(socket_) != NOT_INTERNET) {
    SocketAddress place;
    socklen_t room = 0;
    const long error = addressOf(thread->process->machine, socket_, call->orig_rax == SYS_getpeername, &place);
    readMemory(thread, call->rdx, &room, sizeof room);
    if (error == 0) returnAddress(thread, place, call->rsi, call->rdx, room);
    answerCall(thread, error);
  }
}

// Time limits are the kernel's; what is left would change the Unix socket, or means nothing to it.
void callSetsockopt(Thread *thread) {
  CLOSED_AT_END socket_ = borrowDescriptor(thread, (int)thread->call.rdi);
  const int option = (int)thread->call.rdx;
  const bool isTimeLimit = thread->call.rsi == SOL_SOCKET && (option == SO_RCVTIMEO || option == SO_SNDTIMEO);
  if (socketKind(socket_) != NOT_INTERNET && !isTimeLimit) answerCall(thread, 0);
}

void callGetsockopt(Thread *thread) {
  const Registers *call = &thread->call;
  const int option = (int)call->rdx;
  CLOSED_AT_END socket_ = borrowDescriptor(thread, (int)call->rdi);
  const SocketKind kind = socketKind(socket_);
  const bool isOfSocket = call->rsi == SOL_SOCKET;
  const socklen_t size = sizeof(int);
  int value = 0;
  if (isOfSocket && option == SO_ERROR)
    value = connectionError(socket_);
  else if (isOfSocket && option == SO_DOMAIN)
    value = AF_INET;
  else if (isOfSocket && option == SO_PROTOCOL)
    value = kind == INTERNET_STREAM ? IPPROTO_TCP : IPPROTO_UDP;
  // The kernel knows the type, and errors of connections that were open.
  if (kind == NOT_INTERNET || (isOfSocket && value == 0)) return;
  writeMemory(thread, call->r10, &value, sizeof value);
  writeMemory(thread, call->r8, &size, sizeof size);
  answerCall(thread, 0);
}
