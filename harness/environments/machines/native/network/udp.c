#include "network/udp.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include "network/interface-calls.h"
#include "network/links.h"
#include "scheduler/events.h"
#include "support/fail.h"
#include "support/trace.h"
#include "tracing/tracee.h"

enum { LONGEST = 65507, MAX_PARTS = 64 };

/** A socket that sends to one place, and receives only from there. */
typedef struct {
  u64 inode;
  SocketAddress peer;
} Peer;
static Peer *peers;
static int peerCount;

typedef struct {
  Machine *from, *to;
  SocketAddress source, target;
  size_t size;
  char bytes[];
} Datagram;

bool isDatagram(int socket) {
  const SocketKind kind = socketKind(socket);
  return kind == INTERNET_DATAGRAMS || kind == KERNEL_MESSAGES;
}

UnixName datagramName(const Machine *machine, SocketAddress place) {
  char kind[16];
  snprintf(kind, sizeof kind, "U%d", machine->number);
  return unixNameOf(kind, place);
}

static Peer *findPeer(u64 inode) {
  for (int i = peerCount - 1; i >= 0; i--)
    if (peers[i].inode == inode) return &peers[i];
  return NULL;
}

bool datagramPeer(int socket, SocketAddress *place) {
  const Peer *peer = findPeer(inodeOf(socket));
  if (peer != NULL) *place = peer->peer;
  return peer != NULL && peer->peer.port != 0;
}

/** Where the socket receives; it gets an address if it has none. */
static SocketAddress ownPlace(const Thread *thread, int socket) {
  Machine *machine = thread->process->machine;
  UnixName name = {.size = sizeof name.name};
  SocketAddress place = {0, 0};
  getsockname(socket, (void *)&name.name, &name.size);
  if (addressOfName(&name, &place)) return place;
  do {
    place.port = takePort(machine);
    name = datagramName(machine, place);
  } while (bind(socket, (const void *)&name.name, name.size) != 0 && errno == EADDRINUSE);
  return place;
}

void connectDatagrams(const Thread *thread, int socket, SocketAddress place) {
  const u64 inode = inodeOf(socket);
  Peer *peer = findPeer(inode);
  ownPlace(thread, socket);
  if (peer == NULL) {
    peers = grow(peers, peerCount, sizeof *peers);
    peer = &peers[peerCount++];
  }
  *peer = (Peer){inode, place};
}

static void deliver(void *subject, u64 detail) {
  (void)detail;
  static unsigned sequence;
  Datagram *datagram = subject;
  char kind[16];
  snprintf(kind, sizeof kind, "u%u", ++sequence);
  const UnixName source = unixNameOf(kind, datagram->source);
  const SocketAddress anywhere = {0, datagram->target.port};
  const UnixName targets[] = {datagramName(datagram->to, datagram->target), datagramName(datagram->to, anywhere)};
  const int sender = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (sender < 0 || bind(sender, (const void *)&source.name, source.size) != 0) failCall("send a datagram");
  for (int i = 0; i < 2; i++) {
    const struct sockaddr *target = (const void *)&targets[i].name;
    if (sendto(sender, datagram->bytes, datagram->size, MSG_NOSIGNAL, target, targets[i].size) >= 0) break;
  }
  close(sender);
  free(datagram);
}

/** Returns the size or an error, as a call that sends does. */
static long transmit(const Thread *thread, int socket, SocketAddress target, const struct iovec *parts, size_t count) {
  Machine *from = thread->process->machine, *to = machineAt(from, target.address);
  size_t size = 0;
  for (size_t i = 0; i < count; i++) size += parts[i].iov_len;
  if (size > LONGEST) return -EMSGSIZE;
  if (to == NULL) return -ENETUNREACH;
  Datagram *datagram = allocate(sizeof *datagram + size);
  *datagram = (Datagram){.from = from, .to = to, .source = ownPlace(thread, socket), .target = target, .size = size};
  if (datagram->source.address == 0) datagram->source.address = from == to ? target.address : from->address;
  for (size_t i = 0, at = 0; i < count; at += parts[i++].iov_len)
    if (!readMemory(thread, (u64)parts[i].iov_base, datagram->bytes + at, parts[i].iov_len)) return -EFAULT;
  noteTraffic(from, to, size);
  trace("%s sends %zu bytes to %s:%d %016llx", from->name, size, to->name, target.port,
       (unsigned long long)hashOf(datagram->bytes, size));
  const u64 at = arrivalOver(from, to, size);
  if (!isCut(from, to) && !linkBetween(from, to)->rule.resets && !isLost(from, to))
    scheduleEvent(at, deliver, datagram, 0);
  else
    free(datagram);
  return (long)size;
}

static long sendHeader(const Thread *thread, int socket, const struct msghdr *header) {
  struct iovec parts[MAX_PARTS];
  SocketAddress target;
  if (header->msg_iovlen > MAX_PARTS) return -EMSGSIZE;
  if (!readMemory(thread, (u64)header->msg_iov, parts, header->msg_iovlen * sizeof *parts)) return -EFAULT;
  if (readAddress(thread, (u64)header->msg_name, header->msg_namelen, &target) != AF_INET &&
      !datagramPeer(socket, &target))
    return -EDESTADDRREQ;
  return transmit(thread, socket, target, parts, header->msg_iovlen);
}

void sendDatagram(Thread *thread, int socket) {
  const Registers *call = &thread->call;
  struct msghdr header = {0};
  SocketAddress target;
  if (socketKind(socket) == KERNEL_MESSAGES) {
    askKernel(thread, socket);
    return;
  }
  if (call->orig_rax == SYS_sendmsg) {
    if (readMemory(thread, call->rsi, &header, sizeof header)) answerCall(thread, sendHeader(thread, socket, &header));
    return;
  }
  if (call->orig_rax == SYS_writev) {
    header = (struct msghdr){.msg_iov = (void *)call->rsi, .msg_iovlen = call->rdx};
    answerCall(thread, sendHeader(thread, socket, &header));
    return;
  }
  const struct iovec part = {(void *)call->rsi, call->rdx};
  const bool hasTarget = call->orig_rax == SYS_sendto && readAddress(thread, call->r8, call->r9, &target) == AF_INET;
  if (hasTarget || datagramPeer(socket, &target))
    answerCall(thread, transmit(thread, socket, target, &part, 1));
  else
    answerCall(thread, -EDESTADDRREQ);
}

void callSendmmsg(Thread *thread) {
  const Registers *call = &thread->call;
  CLOSED_AT_END socket = borrowDescriptor(thread, (int)call->rdi);
  long sent = 0, result = 0;
  if (!isDatagram(socket)) {
    answerCall(thread, -ENOSYS);
    return;
  }
  for (; sent < (long)call->rdx; sent++) {
    struct mmsghdr message;
    const u64 at = call->rsi + (u64)sent * sizeof message;
    if (!readMemory(thread, at, &message, sizeof message))
      result = -EFAULT;
    else
      result = sendHeader(thread, socket, &message.msg_hdr);
    if (result < 0) break;
    message.msg_len = (unsigned)result;
    writeMemory(thread, at, &message, sizeof message);
  }
  answerCall(thread, sent > 0 ? sent : result);
}

/** The kernel's answer below the stack: a name is longer than the program's buffer for an address. */
typedef struct {
  struct msghdr header;
  struct sockaddr_un name;
  socklen_t size;
} Scratch;

static void finishReceive(Thread *thread, long result) {
  const Registers *call = &thread->call;
  const u64 place = (call->rsp - 128 - sizeof(Scratch)) & ~15ull; // as `scratchMemory` chose it
  Scratch scratch;
  if (result < 0 || !readMemory(thread, place, &scratch, sizeof scratch)) return;
  UnixName name = {scratch.name, scratch.size};
  SocketAddress sender = {0, 0};
  if (call->orig_rax == SYS_recvfrom) {
    socklen_t room = 0;
    readMemory(thread, call->r9, &room, sizeof room);
    if (addressOfName(&name, &sender)) returnAddress(thread, sender, call->r8, call->r9, room);
    return;
  }
  struct msghdr header;
  readMemory(thread, call->rsi, &header, sizeof header);
  name.size = scratch.header.msg_namelen;
  const u64 sizeAddress = call->rsi + offsetof(struct msghdr, msg_namelen);
  if (header.msg_name != NULL && addressOfName(&name, &sender))
    returnAddress(thread, sender, (u64)header.msg_name, sizeAddress, header.msg_namelen);
  header.msg_flags = scratch.header.msg_flags;
  header.msg_controllen = scratch.header.msg_controllen;
  const size_t flags = offsetof(struct msghdr, msg_controllen);
  writeMemory(thread, call->rsi + flags, (const char *)&header + flags, sizeof header - flags);
}

void receiveDatagram(Thread *thread) {
  Registers registers = thread->call;
  Scratch scratch = {.size = sizeof scratch.name};
  const u64 place = scratchMemory(thread, &scratch, sizeof scratch);
  const u64 name = place + offsetof(Scratch, name);
  if (registers.orig_rax == SYS_recvfrom) {
    if (registers.r8 == 0) return;
    registers.r8 = name;
    registers.r9 = place + offsetof(Scratch, size);
  } else {
    if (!readMemory(thread, registers.rsi, &scratch.header, sizeof scratch.header)) return;
    scratch.header.msg_name = (void *)name;
    scratch.header.msg_namelen = sizeof scratch.name;
    writeMemory(thread, place, &scratch, sizeof scratch);
    registers.rsi = place;
  }
  changeCall(thread, &registers, finishReceive);
}
