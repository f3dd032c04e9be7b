#include "network/tcp.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "cluster/triggers.h"
#include "scheduler/events.h"
#include "scheduler/pauses.h"
#include "support/fail.h"
#include "support/trace.h"
#include "syscalls/poll.h"
#include "tracing/tracee.h"

enum { CLIENT, SERVER, SIDES };
enum { FILLING = 1 << 16, READ_AT_ONCE = 1 << 18, SMALL_BUFFER = 1, WIDE_BUFFER = 64 << 20 };
#define CONNECT_TIMEOUT (127 * SECONDS)
#define CONNECT_RETRY SECONDS
#define FULL_BUFFER_RETRY MILLISECONDS

typedef enum { SYN, ANSWER, REFUSAL, BYTES, END, RESET } MessageKind;

typedef struct Message {
  MessageKind kind;
  struct Connection *connection;
  int to; // the side
  size_t size, sent;
  bool hasArrived;
  struct Message *later; // was sent after it
  struct Message *next;  // is held too
  char bytes[];
} Message;

typedef struct Connection {
  int number;
  Machine *machine[SIDES];
  SocketAddress server, client;
  int socket[SIDES]; // the simulator's ends; -1: closed
  bool isOpen, isRefused;
  bool hasEnded[SIDES];
  // To each side: what the program does not have yet, in the order in which it was sent.
  Message *first[SIDES], *last[SIDES];
  bool awaitsRetry[SIDES];
  ssize_t filled;        // bytes that keep the client's socket from looking connected
  struct {               // the programs' own sockets; children may have inherited them
    int descriptor;
    u64 inode;
  } own[SIDES];
} Connection;

static Connection **connections;
static int connectionCount;
static int ends;      // an epoll descriptor for all sockets of the simulator
static Message *held; // at links that drop everything, the oldest first

static void arrive(void *subject, u64 detail);

void openNetwork(void) {
  ends = epoll_create1(EPOLL_CLOEXEC);
  if (ends < 0) failCall("epoll_create1");
}

UnixName listenerName(const Machine *machine, SocketAddress place) {
  char kind[16];
  snprintf(kind, sizeof kind, "L%d", machine->number);
  return unixNameOf(kind, place);
}

void widenSocket(int socket) {
  const int size = WIDE_BUFFER;
  if (setsockopt(socket, SOL_SOCKET, SO_SNDBUFFORCE, &size, sizeof size) == 0) return;
  setsockopt(socket, SOL_SOCKET, SO_SNDBUF, &size, sizeof size); // as much as an ordinary user may have
}

static void watch(const Connection *connection, int side) {
  struct epoll_event event = {.events = EPOLLIN, .data.u64 = (u64)connection->number * SIDES + (u64)side};
  if (epoll_ctl(ends, EPOLL_CTL_ADD, connection->socket[side], &event) != 0) failCall("epoll_ctl");
}

static void closeSide(Connection *connection, int side) {
  if (connection->socket[side] >= 0) close(connection->socket[side]);
  connection->socket[side] = -1;
}

static void sendAt(u64 arrival, Connection *connection, MessageKind kind, int to, const void *bytes, size_t size) {
  Message *message = allocate(sizeof *message + size), *before = connection->last[to];
  *message = (Message){.kind = kind, .connection = connection, .to = to, .size = size};
  if (size > 0) memcpy(message->bytes, bytes, size);
  *(before == NULL ? &connection->first[to] : &before->later) = message;
  connection->last[to] = message;
  scheduleEvent(arrival, arrive, message, 0);
}

static void sendMessage(Connection *connection, MessageKind kind, int to, const void *bytes, size_t size) {
  sendAt(arrivalInStream(connection->machine[!to], connection->machine[to], size), connection, kind, to, bytes, size);
}

/** The client's end of a new connection: the simulator listens and accepts at once, but lets it not look connected. */
static long joinClient(Connection *connection, int socket_) {
  static const char filling[FILLING];
  const int small = SMALL_BUFFER; // the kernel makes it its least size
  char kind[16];
  snprintf(kind, sizeof kind, "d%d", connection->number);
  const UnixName door = unixNameOf(kind, connection->server);
  const int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const bool isJoined = bind(listener, (const void *)&door.name, door.size) == 0 && listen(listener, 1) == 0 &&
                        connect(socket_, (const void *)&door.name, door.size) == 0;
  const int error = errno;
  if (isJoined) connection->socket[CLIENT] = accept4(listener, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
  close(listener);
  if (!isJoined) return -error;
  widenSocket(connection->socket[CLIENT]);
  // While its send buffer is full, `poll` does not report the socket as writable, which would mean connected.
  setsockopt(socket_, SOL_SOCKET, SO_SNDBUF, &small, sizeof small);
  for (ssize_t part; (part = send(socket_, filling, sizeof filling, MSG_DONTWAIT | MSG_NOSIGNAL)) > 0;)
    connection->filled += part;
  return 0;
}

static void nameClient(Connection *connection, int socket_) {
  char kind[16];
  UnixName name = {.size = sizeof name.name};
  getsockname(socket_, (void *)&name.name, &name.size);
  if (addressOfName(&name, &connection->client)) return; // the program chose an address itself
  snprintf(kind, sizeof kind, "c%d", connection->number);
  const bool isLocal = connection->machine[CLIENT] == connection->machine[SERVER];
  connection->client = (SocketAddress){
      isLocal && connection->server.address != 0 ? connection->server.address : connection->machine[CLIENT]->address,
      takePort(connection->machine[CLIENT])};
  name = unixNameOf(kind, connection->client);
  if (bind(socket_, (const void *)&name.name, name.size) != 0) failCall("name a client's socket");
}

static void answerConnect(Thread *thread, int readyCount) {
  const Connection *connection = thread->connecting;
  wake(thread, readyCount == 0 ? -ETIMEDOUT : connection->isRefused ? -ECONNREFUSED : 0);
}

static Connection *connectionOf(int socket) {
  const u64 inode = inodeOf(socket);
  for (int i = connectionCount - 1; i >= 0; i--)
    if (connections[i]->own[CLIENT].inode == inode) return connections[i];
  return NULL;
}

int connectionError(int socket) {
  const Connection *connection = connectionOf(socket);
  return connection != NULL && connection->isRefused ? ECONNREFUSED : 0;
}

long openConnection(Thread *thread, int descriptor, Machine *to, SocketAddress place) {
  const int mine = borrowDescriptor(thread, descriptor);
  if (mine < 0) return -EBADF;
  const Connection *earlier = connectionOf(mine);
  if (earlier != NULL) {
    close(mine);
    return earlier->isOpen ? -EISCONN : earlier->isRefused ? -ECONNREFUSED : -EALREADY;
  }
  Connection *connection = allocate(sizeof *connection);
  *connection = (Connection){
      .number = connectionCount,
      .machine = {thread->process->machine, to},
      .server = place,
      .socket = {-1, -1},
      .own[CLIENT] = {descriptor, inodeOf(mine)},
  };
  connections = grow(connections, connectionCount, sizeof *connections);
  connections[connectionCount++] = connection;
  nameClient(connection, mine);
  const long error = joinClient(connection, mine);
  const bool isWaiting = (fcntl(mine, F_GETFL) & O_NONBLOCK) == 0;
  if (error != 0 || !isWaiting) close(mine);
  if (error != 0) return error;
  trace("%s connects to %s:%d as connection %d", connection->machine[CLIENT]->name, to->name, place.port,
       connection->number);
  sendMessage(connection, SYN, SERVER, NULL, 0);
  if (!isWaiting) return -EINPROGRESS;
  thread->connecting = connection;
  watchDescriptor(thread, mine, POLLOUT);
  waitForDescriptors(thread, now() + CONNECT_TIMEOUT, answerConnect);
  return WAITS;
}

/** Connects the server's end. Returns 0 or the reason. */
static int joinServer(Connection *connection) {
  char kind[16];
  snprintf(kind, sizeof kind, "s%d", connection->number);
  const UnixName own = unixNameOf(kind, connection->client);
  const SocketAddress anywhere = {0, connection->server.port};
  const UnixName listeners[] = {listenerName(connection->machine[SERVER], connection->server),
                            listenerName(connection->machine[SERVER], anywhere)};
  const int socket_ = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (socket_ < 0 || bind(socket_, (const void *)&own.name, own.size) != 0) failCall("open a connection");
  int error = 0;
  for (int i = 0; i < 2; i++) {
    if (connect(socket_, (const void *)&listeners[i].name, listeners[i].size) == 0) {
      connection->socket[SERVER] = socket_;
      return 0;
    }
    error = errno;
    if (error != ECONNREFUSED) break;
  }
  close(socket_);
  return error;
}

static void receiveSyn(Connection *connection) {
  struct pollfd client = {connection->socket[CLIENT], 0, 0};
  if (connection->socket[CLIENT] < 0) return;
  if (poll(&client, 1, 0) > 0 && (client.revents & POLLHUP) != 0) {
    trace("connection %d was given up", connection->number);
    closeSide(connection, CLIENT);
    return;
  }
  const Rule *there = &linkBetween(connection->machine[CLIENT], connection->machine[SERVER])->rule;
  const Rule *back = &linkBetween(connection->machine[SERVER], connection->machine[CLIENT])->rule;
  const int error = there->resets || back->resets ? ECONNREFUSED : joinServer(connection);
  if (error == EAGAIN) { // its queue is full: the client's machine tries again
    sendAt(now() + CONNECT_RETRY, connection, SYN, SERVER, NULL, 0);
    return;
  }
  if (error == 0) {
    widenSocket(connection->socket[SERVER]);
    watch(connection, SERVER);
  }
  sendMessage(connection, error == 0 ? ANSWER : REFUSAL, CLIENT, NULL, 0);
}

/** A copy of the program's own socket; -1: no program has it any more under this number. */
static int borrowOwn(const Connection *connection, int side) {
  for (int i = 0; i < processCount; i++) {
    const Process *process = processes[i];
    if (!process->isAlive || process->machine != connection->machine[side]) continue;
    const int socket_ = (int)syscall(SYS_pidfd_getfd, process->pidfd, connection->own[side].descriptor, 0);
    if (socket_ >= 0 && inodeOf(socket_) == connection->own[side].inode) return socket_;
    if (socket_ >= 0) close(socket_);
  }
  return -1;
}

void noteAccepted(int socket_, int descriptor) {
  UnixName name = {.size = sizeof name.name};
  getpeername(socket_, (void *)&name.name, &name.size);
  const int number = numberOfName(&name);
  if (number < 0 || number >= connectionCount) return;
  connections[number]->own[SERVER].descriptor = descriptor;
  connections[number]->own[SERVER].inode = inodeOf(socket_);
}

/** The program sees an error and no end: the kernel reports one if bytes are left that were not read. */
static void resetSide(Connection *connection, int side) {
  const int own = connection->socket[side] < 0 ? -1 : borrowOwn(connection, side);
  if (own >= 0 && send(own, "", 1, MSG_DONTWAIT | MSG_NOSIGNAL) < 0) errno = 0; // it had ended its side already
  if (own >= 0) close(own);
  if (side == CLIENT && !connection->isOpen) connection->isRefused = true;
  closeSide(connection, side);
}

static void receiveAnswer(Connection *connection) {
  static char away[READ_AT_ONCE];
  if (connection->socket[CLIENT] < 0) return;
  while (connection->filled > 0) {
    const size_t part = connection->filled < READ_AT_ONCE ? (size_t)connection->filled : READ_AT_ONCE;
    const ssize_t size = read(connection->socket[CLIENT], away, part);
    if (size <= 0) break;
    connection->filled -= size;
  }
  const int own = borrowOwn(connection, CLIENT);
  if (own >= 0) widenSocket(own); // it can now send as much as others
  close(own);
  connection->isOpen = true;
  trace("connection %d is open", connection->number);
  watch(connection, CLIENT);
}

static void receiveRefusal(Connection *connection) {
  connection->isRefused = true;
  trace("connection %d is refused", connection->number);
  closeSide(connection, CLIENT); // bytes are left in it, so the program sees an error and no end
}

static void endSide(Connection *connection, int to) {
  if (connection->socket[to] >= 0) shutdown(connection->socket[to], SHUT_WR);
  connection->hasEnded[to] = true;
  if (!connection->hasEnded[!to]) return;
  closeSide(connection, CLIENT);
  closeSide(connection, SERVER);
}

/** False: the program's buffer is full. */
static bool deliverBytes(Connection *connection, Message *message) {
  const int socket_ = connection->socket[message->to];
  if (socket_ < 0) return true;
  const ssize_t size = send(socket_, message->bytes + message->sent, message->size - message->sent, MSG_NOSIGNAL);
  if (size > 0) message->sent += (size_t)size;
  if ((size >= 0 && message->sent < message->size) || (size < 0 && errno == EAGAIN)) return false;
  if (size < 0) sendMessage(connection, RESET, !message->to, NULL, 0); // the program has closed its socket
  return true;
}

static bool deliverMessage(Connection *connection, Message *message) {
  switch (message->kind) {
    case SYN:
      receiveSyn(connection);
      break;
    case ANSWER:
      receiveAnswer(connection);
      break;
    case REFUSAL:
      receiveRefusal(connection);
      break;
    case BYTES:
      return deliverBytes(connection, message);
    case END:
      endSide(connection, message->to);
      break;
    case RESET:
      resetSide(connection, message->to);
      closeSide(connection, !message->to);
  }
  return true;
}

/** What has arrived before something that was sent earlier waits for it. */
static void deliver(void *subject, u64 side) {
  Connection *connection = subject;
  connection->awaitsRetry[side] = false;
  for (Message *message; (message = connection->first[side]) != NULL && message->hasArrived;) {
    const u64 delay = message->kind == BYTES ? delayForPause(connection->machine[!side], connection->machine[side]) : 0;
    if (delay > 0 || !deliverMessage(connection, message)) {
      connection->awaitsRetry[side] = true;
      scheduleEvent(now() + (delay > 0 ? delay : FULL_BUFFER_RETRY), deliver, connection, side);
      return;
    }
    connection->first[side] = message->later;
    if (message->later == NULL) connection->last[side] = NULL;
    free(message);
  }
}

static void arrive(void *subject, u64 detail) {
  (void)detail;
  Message *message = subject;
  Connection *connection = message->connection;
  const Machine *from = connection->machine[!message->to], *to = connection->machine[message->to];
  // A server accepts only what can be answered.
  if (isCut(from, to) || (message->kind == SYN && isCut(to, from))) {
    Message **last = &held;
    while (*last != NULL) last = &(*last)->next;
    *last = message;
    return;
  }
  message->hasArrived = true;
  if (!connection->awaitsRetry[message->to]) deliver(connection, (u64)message->to);
}

void releaseMessages(void) {
  Message *message = held;
  held = NULL;
  for (u64 at = 0; message != NULL; at++) {
    Message *next = message->next;
    const Connection *connection = message->connection;
    Machine *const *ends = connection->machine;
    if (at == 0) at = arrivalInStream(ends[!message->to], ends[message->to], message->size);
    message->next = NULL;
    scheduleEvent(at, arrive, message, 0);
    message = next;
  }
}

void resetConnections(const Machine *a, const Machine *b) {
  for (int i = 0; i < connectionCount; i++) {
    Connection *connection = connections[i];
    const Machine *client = connection->machine[CLIENT], *server = connection->machine[SERVER];
    if (!((client == a && server == b) || (client == b && server == a))) continue;
    if (connection->socket[CLIENT] < 0 && connection->socket[SERVER] < 0) continue;
    trace("connection %d is reset", connection->number);
    resetSide(connection, CLIENT);
    resetSide(connection, SERVER);
  }
}

static int byEnd(const void *a, const void *b) {
  const u64 x = ((const struct epoll_event *)a)->data.u64, y = ((const struct epoll_event *)b)->data.u64;
  return x < y ? -1 : x > y;
}

static void collectFrom(Connection *connection, int side) {
  static char bytes[READ_AT_ONCE];
  const ssize_t size = read(connection->socket[side], bytes, sizeof bytes);
  if (size < 0 && errno == EAGAIN) return;
  if (size <= 0) {
    epoll_ctl(ends, EPOLL_CTL_DEL, connection->socket[side], NULL);
    trace("connection %d: %s ends it", connection->number, connection->machine[side]->name);
    sendMessage(connection, size == 0 ? END : RESET, !side, NULL, 0); // the program left bytes unread
    return;
  }
  Machine *from = connection->machine[side], *to = connection->machine[!side];
  noteTraffic(from, to, (size_t)size);
  trace("connection %d: %s sends %zd bytes %016llx", connection->number, from->name, size,
       (unsigned long long)hashOf(bytes, (size_t)size));
  traceText(bytes, (size_t)size);
  sendMessage(connection, BYTES, !side, bytes, (size_t)size);
  noticeEvent(from, isLab(to) ? REPLIES : SENDS);
}

void collectMessages(void) {
  struct epoll_event ready[256];
  for (int count; (count = epoll_wait(ends, ready, 256, 0)) > 0;) {
    qsort(ready, (size_t)count, sizeof *ready, byEnd); // the kernel's order may differ from run to run
    for (int i = 0; i < count; i++)
      collectFrom(connections[ready[i].data.u64 / SIDES], (int)(ready[i].data.u64 % SIDES));
  }
}
