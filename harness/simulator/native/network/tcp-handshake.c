// Opening a TCP connection: `connect`, the messages of the handshake, and `accept`.

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "blocking/parking.h"
#include "blocking/poll.h"
#include "cluster/trace.h"
#include "network/connection.h"
#include "network/socket-renewal.h"
#include "network/tcp.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { FILLING = 1 << 16 };
#define SYN_RETRY SECONDS

static UnixName nameForConnection(char role, const Connection *connection, SocketAddress address) {
  char kind[16];
  snprintf(kind, sizeof kind, "%c%d", role, connection->number);
  return unixNameOf(kind, address);
}

/** Connects the client's socket to its proxy at once, but does not let it look connected. */
static long joinClient(Connection *connection, int borrowed) {
  static const char filling[FILLING];
  const int smallest = 1; // the kernel raises it to its minimum
  End *client = &connection->ends[CLIENT];
  const UnixName door = nameForConnection('d', connection, client->peer->address);
  CLOSED_AT_END listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (bind(listener, (const void *)&door.name, door.size) != 0 || listen(listener, 1) != 0 ||
      connect(borrowed, (const void *)&door.name, door.size) != 0)
    return -errno;
  client->proxy = accept4(listener, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
  // While its send buffer is full, `poll` does not report the socket as writable, which would mean connected.
  setsockopt(borrowed, SOL_SOCKET, SO_SNDBUF, &smallest, sizeof smallest);
  for (ssize_t part; (part = send(borrowed, filling, sizeof filling, MSG_DONTWAIT | MSG_NOSIGNAL)) > 0;)
    connection->filling += part;
  return 0;
}

static void nameClient(End *client, int borrowed) {
  const End *server = client->peer;
  const bool isBound = localAddress(borrowed, &client->address);
  const bool isLocal = isOnLoopback(server->address) || (client->machine == server->machine && server->address.address != 0);
  if (client->address.address == 0)
    client->address.address = isLocal ? server->address.address : client->machine->address;
  if (isBound) return;
  client->address.port = takePort(client->machine);
  const UnixName name = nameForConnection('c', client->connection, client->address);
  if (bind(borrowed, (const void *)&name.name, name.size) != 0) failCall("name a client's socket");
}

static long startConnection(Thread *thread, Socket *socket, int borrowed, Machine *to, SocketAddress address) {
  ARGUMENTS(thread, descriptor);
  Connection *connection = addConnection(thread->process->machine, to);
  End *client = &connection->ends[CLIENT];
  client->socket = socket;
  client->descriptor = (int)args.descriptor;
  client->peer->address = address;
  nameClient(client, borrowed);
  const long error = joinClient(connection, borrowed);
  if (error != 0) return error;
  socket->end = client;
  trace("%s connects to %s:%d as connection %d", client->machine->name, to->name, address.port, connection->number);
  sendControl(client->peer, SYN);
  expectAck(client, false);
  return -EINPROGRESS;
}

/** For `connect` on a socket that has begun to connect before. */
static long reportOutcome(Socket *socket, int borrowed) {
  Connection *connection = socket->end->connection;
  if (socket->end == &connection->ends[SERVER] || connection->isConnectReported) return -EISCONN;
  if (!connection->isOpen && !socket->end->isGone) return -EALREADY;
  connection->isConnectReported = true;
  if (connection->isOpen) return 0;
  return socket->pendingError != 0 ? -takeSocketError(socket, borrowed) : -ECONNABORTED;
}

static void endConnectWait(Thread *thread, int readyCount) {
  if (readyCount > 0)
    wakeToRepeat(thread);
  else
    wake(thread, -EINPROGRESS);
}

void connectStream(Thread *thread, Socket *socket, int borrowed, Machine *to, SocketAddress address) {
  const Connection *earlier = socket->end == NULL ? NULL : socket->end->connection;
  if (earlier != NULL && !earlier->isOpen && earlier->isConnectReported) {
    renewSocket(thread, socket, borrowed);
    return;
  }
  const long result =
      earlier == NULL ? startConnection(thread, socket, borrowed, to, address) : reportOutcome(socket, borrowed);
  if ((result != -EINPROGRESS && result != -EALREADY) || (fcntl(borrowed, F_GETFL) & O_NONBLOCK) != 0) {
    answerCall(thread, result);
    return;
  }
  watchDescriptor(thread, fcntl(borrowed, F_DUPFD_CLOEXEC, 0), POLLOUT);
  waitForDescriptors(thread, socketDeadline(thread, borrowed, SO_SNDTIMEO), endConnectWait);
}

static int connectProxy(const UnixName *listener, void *proxy) {
  return connect(*(int *)proxy, (const void *)&listener->name, listener->size) == 0 ? 0 : errno;
}

/** Puts the server's proxy in the queue of a listening socket. Returns 0 or the error. */
static int joinServer(End *server) {
  const SocketAddress client = server->peer->address;
  const UnixName own = nameForConnection('s', server->connection, client);
  int proxy = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (proxy < 0 || bind(proxy, (const void *)&own.name, own.size) != 0) failCall("open a connection");
  const u64 choice = (u64)client.address << 16 | (u64)client.port;
  const int error = tryBoundSockets(server->machine, INTERNET_STREAM, server->address, choice, connectProxy, &proxy);
  if (error == 0)
    server->proxy = proxy;
  else
    close(proxy);
  return error;
}

void receiveSyn(Connection *connection) {
  End *client = &connection->ends[CLIENT], *server = client->peer;
  struct pollfd proxy = {client->proxy, 0, 0};
  if (client->proxy < 0) return;
  if (poll(&proxy, 1, 0) > 0 && (proxy.revents & POLLHUP) != 0) {
    trace("connection %d was given up", connection->number);
    closeProxy(client);
    return;
  }
  const bool isReset = linkBetween(client->machine, server->machine)->rule.resets ||
                       linkBetween(server->machine, client->machine)->rule.resets;
  const int error = isReset ? ECONNREFUSED : joinServer(server);
  if (error == EAGAIN) { // the listener's queue is full
    sendControlAt(now() + SYN_RETRY, server, SYN);
    expectAck(client, true);
    return;
  }
  if (error == 0) {
    sizeBuffers(server, -1);
    startSending(server);
  }
  sendControl(client, error == 0 ? SYN_ACK : REFUSAL);
}

void receiveSynAck(Connection *connection) {
  static char discarded[FILLING];
  End *client = &connection->ends[CLIENT];
  if (client->proxy < 0 || connection->isOpen) return;
  while (connection->filling > 0) {
    const ssize_t size =
        read(client->proxy, discarded, connection->filling < FILLING ? (size_t)connection->filling : FILLING);
    if (size <= 0) break;
    connection->filling -= size;
  }
  CLOSED_AT_END borrowed = borrowSocket(client);
  sizeBuffers(client, borrowed);
  connection->isOpen = true;
  trace("connection %d is open", connection->number);
  startSending(client);
  checkTimeouts(client);
}

SocketAddress acceptStream(Socket *socket, int borrowed, int descriptor) {
  UnixName name = {.size = sizeof name.name};
  getpeername(borrowed, (void *)&name.name, &name.size);
  Connection *connection = connectionNumbered(numberOfName(&name));
  if (connection == NULL) return (SocketAddress){0, 0};
  End *server = socket->end = &connection->ends[SERVER];
  server->socket = socket;
  server->descriptor = descriptor;
  // On one machine, no process can see the handshake half done.
  if (server->machine == server->peer->machine) receiveSynAck(connection);
  if (server->isGone && !server->hasReceivedFin) socket->pendingError = ECONNRESET;
  sizeBuffers(server, borrowed);
  checkTimeouts(server);
  return server->peer->address;
}
