#include "network/udp.h"

#include <errno.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "cluster/events.h"
#include "cluster/trace.h"
#include "network/control-messages.h"
#include "network/dns.h"
#include "network/fates.h"
#include "network/interface-calls.h"
#include "network/links.h"
#include "network/tap.h"
#include "support/fail.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "tracing/buffers.h"
#include "tracing/tracee.h"

enum { MAX_DATAGRAM = 65507, MAX_SEGMENTS = 128 };

typedef struct {
  Fate fate;
  Machine *from, *to;
  Socket *socket;   // that sent it
  UnixName replyTo; // that socket's name
  SocketAddress source, target;
  size_t size;
  PacketHeader header;
  unsigned number;
  char bytes[];
} Datagram;

static PER_RUN unsigned datagramCount;

typedef struct {
  int descriptor;
  const Datagram *datagram;
} Delivery;

/** Binds the socket to a free port if it has none. */
static SocketAddress boundAddress(const Thread *thread, const Socket *socket, int borrowed) {
  SocketAddress address;
  if (!localAddress(borrowed, &address) && bindSocket(thread->process->machine, socket, borrowed, address) == 0)
    localAddress(borrowed, &address);
  return address;
}

void connectDatagrams(const Thread *thread, Socket *socket, int borrowed, SocketAddress peer) {
  boundAddress(thread, socket, borrowed);
  socket->peer = peer;
}

static int openSender(void) {
  const int sender = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (sender < 0) failCall("send a datagram");
  return sender;
}

/** The sender's name carries the header to the receiver. */
static int openSenderAt(SocketAddress address, PacketHeader header) {
  char kind[48];
  snprintf(kind, sizeof kind, "u/%d/%d/%u", header.hopLimit, header.trafficClass, header.destination);
  const UnixName source = unixNameOf(kind, address);
  const int sender = openSender();
  if (bind(sender, (const void *)&source.name, source.size) != 0) failCall("send a datagram");
  return sender;
}

static PacketHeader headerOfName(const UnixName *name) {
  PacketHeader header = {0};
  sscanf(name->name.sun_path + 1, "%*[^/]/%d/%d/%u", &header.hopLimit, &header.trafficClass, &header.destination);
  return header;
}

/** ICMP's "port unreachable". A datagram without a sender makes the socket ready, and is skipped when it is read. */
static void reportClosedPort(void *subject, u64 detail) {
  Datagram *datagram = subject;
  (void)detail;
  if (datagram->socket->pendingError == 0) {
    CLOSED_AT_END sender = openSender();
    if (sendto(sender, "", 0, MSG_NOSIGNAL, (const void *)&datagram->replyTo.name, datagram->replyTo.size) == 0)
      raiseSocketError(datagram->socket, datagram->from, ECONNREFUSED);
  }
  free(datagram);
}

static int sendToName(const UnixName *name, void *context) {
  const Delivery *delivery = context;
  const Datagram *datagram = delivery->datagram;
  const ssize_t size = sendto(delivery->descriptor, datagram->bytes, datagram->size, MSG_NOSIGNAL,
                              (const void *)&name->name, name->size);
  return size >= 0 ? 0 : errno;
}

static void deliver(void *subject, u64 detail) {
  Datagram *datagram = subject;
  if (isPutOff(&datagram->fate)) return;
  if (isLostInCrash(&datagram->fate) || (datagram->fate.isUnsent && isCut(datagram->from, datagram->to))) {
    free(datagram);
    return;
  }
  CLOSED_AT_END sender = openSenderAt(datagram->source, datagram->header);
  Delivery delivery = {sender, datagram};
  (void)detail;
  const u64 choice = (u64)datagram->source.address << 16 | (u64)datagram->source.port;
  const int error = tryBoundSockets(datagram->to, INTERNET_DATAGRAMS, datagram->target, choice, sendToName, &delivery);
  if (error == 0) tapTraffic(DATAGRAM_DELIVERED, datagram->from, datagram->to, 0, datagram->number, NULL, datagram->size);
  if (error == ECONNREFUSED && datagram->socket->peer.port == datagram->target.port &&
      !isCut(datagram->to, datagram->from))
    scheduleEvent(arrivalOver(datagram->to, datagram->from, 0), reportClosedPort, datagram, 0);
  else
    free(datagram);
}

static void deliverToDnsServer(void *subject, u64 detail) {
  Datagram *query = subject;
  unsigned char reply[MAX_DNS_REPLY];
  const size_t size = answerDnsQuery(query->from, (const unsigned char *)query->bytes, query->size, reply);
  CLOSED_AT_END sender = openSenderAt(query->target, (PacketHeader){query->header.hopLimit, 0, query->source.address, 0});
  (void)detail;
  if (size > 0) sendto(sender, reply, size, MSG_NOSIGNAL, (const void *)&query->replyTo.name, query->replyTo.size);
  free(query);
}

/** Returns NULL if it is lost. */
static Fate *sendUnlessLost(const Datagram *envelope, const char *bytes, u64 arrival) {
  if (isLost(envelope->from, envelope->to)) return NULL;
  Datagram *datagram = allocate(sizeof *datagram + envelope->size);
  *datagram = *envelope;
  memcpy(datagram->bytes, bytes, envelope->size);
  scheduleEvent(arrival, datagram->fate.arrive, datagram, 0);
  return &datagram->fate;
}

/** Returns the size or a negative error. */
static long transmit(Thread *thread, Socket *socket, int borrowed, const Buffers *buffers) {
  static char bytes[MAX_DATAGRAM];
  const size_t size = totalSize(thread, buffers);
  SocketAddress target;
  if (size > sizeof bytes) return -EMSGSIZE;
  if (!copyFromBuffers(thread, buffers, bytes, size)) return -EFAULT;
  if (socket->kind == KERNEL_MESSAGES) return askKernel(thread, socket->protocol, borrowed, bytes, size);
  if (socket->pendingError != 0) return -takeSocketError(socket, borrowed);
  const int family = readDestination(thread, buffers->name, buffers->nameSize, &target);
  if (family == AF_INET6) return -EADDRNOTAVAIL;
  if (family != AF_INET) target = socket->peer;
  if (family != AF_INET && target.port == 0) return -EDESTADDRREQ;
  Machine *from = thread->process->machine, *to = destinationOf(from, target);
  if (to == NULL) return -ENETUNREACH;
  PacketHeader header = {.destination = target.address};
  const long error = readPacketHeader(thread, socket, buffers->header, &header);
  if (error != 0) return error;
  const size_t segmentSize = header.segmentSize == 0 ? size : header.segmentSize;
  if (size > MAX_SEGMENTS * segmentSize) return -EINVAL;
  SocketAddress source = boundAddress(thread, socket, borrowed);
  // A reply to a loopback address finds its way back only at a shared port.
  const bool staysLocal = from == to || (isOnLoopback(target) && ownerOfPort(source.port) == from);
  if (source.address == 0) source.address = staysLocal ? target.address : from->address;
  noteTraffic(from, to, size);
  trace("%s sends %zu bytes to %s:%d %016llx", from->name, size, to->name, target.port,
        (unsigned long long)hashOf(bytes, size));
  const u64 at = isDnsServer(target) ? now() + MILLISECONDS / 4 : arrivalOver(from, to, size);
  const bool isBlocked = isCut(from, to) || linkBetween(from, to)->rule.resets;
  const Fate fate = {.arrive = isDnsServer(target) ? deliverToDnsServer : deliver, .from = from, .to = to, .sentAt = now()};
  Datagram envelope = {fate, from, to, socket, {.size = sizeof envelope.replyTo.name}, source, target, 0, header, 0};
  getsockname(borrowed, (void *)&envelope.replyTo.name, &envelope.replyTo.size);
  size_t sent = 0;
  do { // An empty datagram is sent too.
    envelope.size = size - sent < segmentSize ? size - sent : segmentSize;
    envelope.number = datagramCount++;
    tapTraffic(DATAGRAM_SENT, from, to, target.port, envelope.number, bytes + sent, envelope.size);
    Fate *onItsWay = isBlocked ? NULL : sendUnlessLost(&envelope, bytes + sent, at);
    if (!isDnsServer(target)) noteMessage(from, to, onItsWay, envelope.size, false);
    sent += envelope.size;
  } while (sent < size);
  return (long)size;
}

/** Returns the size or a negative error. */
static long receive(Thread *thread, Socket *socket, int borrowed, const Buffers *buffers) {
  static char bytes[MAX_DATAGRAM];
  const int flags = messageFlags(thread);
  SocketAddress sender;
  ssize_t size;
  if ((flags & MSG_ERRQUEUE) != 0) return -EAGAIN;
  UnixName name;
  for (;;) {
    name = (UnixName){.size = sizeof name.name};
    size = recvfrom(borrowed, bytes, sizeof bytes, MSG_DONTWAIT | (flags & MSG_PEEK), (void *)&name.name, &name.size);
    if (size >= 0 && addressOfName(&name, &sender)) break;
    if (size >= 0 && (flags & MSG_PEEK) != 0) recv(borrowed, bytes, 0, MSG_DONTWAIT);
    if (socket->pendingError != 0) return -takeSocketError(socket, borrowed);
    if (size < 0) return -EAGAIN;
  }
  const size_t room = totalSize(thread, buffers), copied = room < (size_t)size ? room : (size_t)size;
  if (!copyToBuffers(thread, buffers, bytes, copied)) return -EFAULT;
  returnAddress(thread, sender, socket->isIpv6, buffers->name, buffers->nameSizeAddress);
  if (buffers->header != 0) {
    const int resultFlags =
        (copied < (size_t)size ? MSG_TRUNC : 0) | returnPacketHeader(thread, socket, buffers->header, headerOfName(&name));
    writeMemory(thread, buffers->header + offsetof(struct msghdr, msg_flags), &resultFlags, sizeof resultFlags);
  }
  return (flags & MSG_TRUNC) != 0 ? size : (long)copied;
}

static long transfer(Thread *thread, Socket *socket, int borrowed,
                     long (*transferOne)(Thread *, Socket *, int, const Buffers *)) {
  ARGUMENTS(thread, descriptor, messages, count);
  Buffers buffers;
  if (callNumber(thread) != SYS_sendmmsg && callNumber(thread) != SYS_recvmmsg)
    return buffersOfCall(thread, &buffers) ? transferOne(thread, socket, borrowed, &buffers) : -EFAULT;
  for (; thread->written < (unsigned)args.count; thread->written++) {
    const u64 message = args.messages + thread->written * sizeof(struct mmsghdr);
    const long result =
        buffersOfHeader(thread, message, &buffers) ? transferOne(thread, socket, borrowed, &buffers) : -EFAULT;
    if (result < 0) return result == -EAGAIN || thread->written == 0 ? result : (long)thread->written;
    const unsigned size = (unsigned)result;
    writeMemory(thread, message + offsetof(struct mmsghdr, msg_len), &size, sizeof size);
  }
  return (long)thread->written;
}

long sendDatagrams(Thread *thread, Socket *socket, int borrowed) {
  return transfer(thread, socket, borrowed, transmit);
}

long receiveDatagrams(Thread *thread, Socket *socket, int borrowed) {
  return transfer(thread, socket, borrowed, receive);
}
