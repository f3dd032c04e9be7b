#include "network/socket.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/time.h>

#include "blocking/known-streams.h"
#include "blocking/parking.h"
#include "support/fail.h"
#include "support/hash-table.h"
#include "support/per-run.h"

/** Sockets that share a port have a slot each, which is part of their name. */
typedef struct {
  int slotCount;
  bool isShared, isIpv6;
} Port;

static PER_RUN Table sockets, ports;

static const SocketOption defaults[] = {
    {IPPROTO_TCP, TCP_KEEPIDLE, {7200}}, {IPPROTO_TCP, TCP_KEEPINTVL, {75}}, {IPPROTO_TCP, TCP_KEEPCNT, {9}},
    {IPPROTO_TCP, TCP_SYNCNT, {6}},      {IPPROTO_IP, IP_TTL, {64}},         {SOL_SOCKET, SO_RCVLOWAT, {1}},
    {SOL_SOCKET, SO_SNDLOWAT, {1}},      {SOL_SOCKET, SO_SNDBUF, {212992}},  {SOL_SOCKET, SO_RCVBUF, {212992}},
    {IPPROTO_IPV6, IPV6_UNICAST_HOPS, {64}},
};

u64 inodeOf(int borrowed) {
  struct stat status;
  return fstat(borrowed, &status) == 0 && S_ISSOCK(status.st_mode) ? status.st_ino : 0;
}

Socket *addSocket(int borrowed, const Socket *model) {
  const u64 inode = inodeOf(borrowed);
  Socket *socket = ensureRecord(&sockets, inode, 0, sizeof *socket);
  *socket = (Socket){.kind = model->kind, .isIpv6 = model->isIpv6, .protocol = model->protocol, .inode = inode};
  for (int i = 0; i < model->optionCount; i++) setOption(socket, model->options[i]);
  return socket;
}

Socket *findSocket(u64 inode) {
  return findRecord(&sockets, inode, 0);
}

Socket *socketOf(int borrowed) {
  return findSocket(inodeOf(borrowed));
}

static int indexOfOption(const SocketOption *options, int count, int level, int name) {
  for (int i = 0; i < count; i++)
    if (options[i].level == level && options[i].name == name) return i;
  return -1;
}

const SocketOption *findOption(const Socket *socket, int level, int name) {
  const int index = socket == NULL ? -1 : indexOfOption(socket->options, socket->optionCount, level, name);
  return index < 0 ? NULL : &socket->options[index];
}

int optionValue(const Socket *socket, int level, int name) {
  const SocketOption *option = findOption(socket, level, name);
  if (option != NULL) return option->value[0];
  const int index = indexOfOption(defaults, sizeof defaults / sizeof *defaults, level, name);
  return index < 0 ? 0 : defaults[index].value[0];
}

void setOption(Socket *socket, SocketOption option) {
  int index = indexOfOption(socket->options, socket->optionCount, option.level, option.name);
  if (index < 0) {
    socket->options = grow(socket->options, socket->optionCount, sizeof option);
    index = socket->optionCount++;
  }
  socket->options[index] = option;
}

void copyTimeouts(int from, int to) {
  const int options[] = {SO_RCVTIMEO, SO_SNDTIMEO};
  for (int i = 0; i < 2; i++) {
    struct timeval timeout = {0, 0};
    socklen_t size = sizeof timeout;
    getsockopt(from, SOL_SOCKET, options[i], &timeout, &size);
    if (timeout.tv_sec != 0 || timeout.tv_usec != 0) setsockopt(to, SOL_SOCKET, options[i], &timeout, size);
  }
}

void raiseSocketError(Socket *socket, const Machine *machine, int error) {
  socket->pendingError = error;
  for (int i = 0; i < threadCount; i++) {
    Thread *thread = threads[i];
    if (thread->process->machine != machine || thread->state == DEAD) continue;
    forgetStreams(thread->process); // its reads and writes have to be looked at again
    const bool isWaiting = thread->state == ON_DESCRIPTORS || (thread->state == RUNNABLE && thread->looksAgain);
    if (!isWaiting || thread->watchedCount != 1 || inodeOf(thread->watched[0].fd) != socket->inode) continue;
    thread->looksAgain = false;
    wakeToRepeat(thread);
  }
}

int takeSocketError(Socket *socket, int borrowed) {
  const int error = socket->pendingError;
  int ofUnixSocket;
  socklen_t size = sizeof ofUnixSocket;
  socket->pendingError = 0;
  if (error != 0) getsockopt(borrowed, SOL_SOCKET, SO_ERROR, &ofUnixSocket, &size);
  return error;
}

/** `protocol`: T for TCP, U for UDP; t and v for IPv6-only sockets. */
static UnixName boundName(const Machine *machine, char protocol, SocketAddress address, int slot) {
  char kind[32];
  snprintf(kind, sizeof kind, "%c%d.%d", protocol, machine->number, slot);
  return unixNameOf(kind, address);
}

static u64 ownerKey(const Machine *machine, char protocol) {
  return (u64)machine->number << 8 | (u64)protocol;
}

static u64 addressKey(SocketAddress address) {
  return (u64)address.address << 16 | (u64)address.port;
}

static long bindToPort(const Machine *machine, char protocol, int borrowed, SocketAddress address, bool shares) {
  for (int slot = 0;; slot++) {
    const UnixName name = boundName(machine, protocol, address, slot);
    const int error = bind(borrowed, (const void *)&name.name, name.size) == 0 ? 0 : errno;
    if (error != 0 && (error != EADDRINUSE || !shares)) return -error;
    Port *port = ensureRecord(&ports, ownerKey(machine, protocol), addressKey(address), sizeof *port);
    if (error != 0 && !port->isShared) return -error;
    if (error != 0) continue;
    port->isShared = shares;
    port->isIpv6 = socketOf(borrowed)->isIpv6;
    if (port->slotCount <= slot) port->slotCount = slot + 1;
    return 0;
  }
}

long bindSocket(Machine *machine, const Socket *socket, int borrowed, SocketAddress address) {
  const bool isStream = socket->kind == INTERNET_STREAM;
  const bool isIpv6Only = socket->isIpv6 && address.address == 0 && optionValue(socket, IPPROTO_IPV6, IPV6_V6ONLY) != 0;
  const char protocol = isIpv6Only ? (isStream ? 't' : 'v') : (isStream ? 'T' : 'U');
  const bool shares = optionValue(socket, SOL_SOCKET, SO_REUSEPORT) != 0 ||
                      (!isStream && optionValue(socket, SOL_SOCKET, SO_REUSEADDR) != 0);
  if (machineAt(machine, address.address) != machine) return -EADDRNOTAVAIL;
  if (address.port != 0) return bindToPort(machine, protocol, borrowed, address, shares);
  long result;
  do {
    address.port = takePort(machine);
    result = bindToPort(machine, protocol, borrowed, address, false);
  } while (result == -EADDRINUSE);
  Port *port = findRecord(&ports, ownerKey(machine, protocol), addressKey(address));
  if (result == 0) port->isShared = shares;
  return result;
}

static int tryAddress(const Machine *machine, SocketKind kind, SocketAddress address, u64 choice,
                      int (*attempt)(const UnixName *, void *), void *context) {
  const char *protocols = kind == INTERNET_STREAM ? "TTt" : "UUv";
  const SocketAddress candidates[] = {address, {INADDR_ANY, address.port}, {INADDR_ANY, address.port}};
  const bool isIpv6 = address.address == IPV6_LOOPBACK;
  const u64 hash = draw(&choice) >> 8;
  for (int i = 0; i < (isIpv6 ? 3 : 2); i++) {
    const char protocol = protocols[i];
    const Port *port = findRecord(&ports, ownerKey(machine, protocol), addressKey(candidates[i]));
    if (port == NULL || (isIpv6 && !port->isIpv6)) continue;
    for (int k = 0; k < port->slotCount; k++) {
      const UnixName name = boundName(machine, protocol, candidates[i], (int)((hash + (u64)k) % (u64)port->slotCount));
      const int error = attempt(&name, context);
      if (error != ECONNREFUSED) return error;
    }
  }
  return ECONNREFUSED;
}

int tryBoundSockets(const Machine *machine, SocketKind kind, SocketAddress address, u64 choice,
                    int (*attempt)(const UnixName *, void *), void *context) {
  const uint32_t addresses[] = {address.address, htonl(INADDR_LOOPBACK), IPV6_LOOPBACK};
  const bool reachesLoopback = !isOnLoopback(address) && ownerOfPort(address.port) == machine;
  int error = ECONNREFUSED;
  for (int i = 0; i < (reachesLoopback ? 3 : 1) && error == ECONNREFUSED; i++)
    error = tryAddress(machine, kind, (SocketAddress){addresses[i], address.port}, choice, attempt, context);
  return error;
}

bool localAddress(int borrowed, SocketAddress *address) {
  UnixName name = {.size = sizeof name.name};
  *address = (SocketAddress){0, 0};
  return getsockname(borrowed, (void *)&name.name, &name.size) == 0 && addressOfName(&name, address);
}
