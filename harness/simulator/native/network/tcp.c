#include "network/tcp.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "blocking/pauses.h"
#include "cluster/events.h"
#include "cluster/trace.h"
#include "cluster/triggers.h"
#include "disk/disk.h"
#include "disk/sync-calls.h"
#include "network/connection.h"
#include "network/tap.h"
#include "support/fail.h"
#include "support/per-run.h"
#include "support/posix.h"

enum {
  MAX_READ = 1 << 18,
  // Unix socket buffer sizes. The maximum is what an unprivileged user may request. The kernel doubles both.
  MIN_BUFFER = 32768,
  MAX_BUFFER = 212992,
  // Bytes in flight, in addition to those buffers. The total is close to Linux's default auto-tuning limit.
  SEND_WINDOW = 2304 << 10,
  RECEIVE_WINDOW = 256 << 10,
};

static PER_RUN Connection **connections;
static PER_RUN int connectionCount;
static int proxies[2]; // an epoll descriptor for each party
static PER_RUN Message *firstHeld, *lastHeld;

static void arrive(void *subject, u64 detail);

void openNetwork(void) {
  for (Party party = NODES; party <= CONTROLLER; party++)
    if ((proxies[party] = epoll_create1(EPOLL_CLOEXEC)) < 0) failCall("epoll_create1");
}

Connection *addConnection(Machine *client, Machine *server) {
  Connection *connection = allocate(sizeof *connection);
  *connection = (Connection){.number = connectionCount, .startedAt = now()};
  for (int side = 0; side < SIDES; side++) {
    connection->ends[side] = (End){
        .connection = connection,
        .peer = &connection->ends[!side],
        .machine = side == CLIENT ? client : server,
        .proxy = -1,
        .lastHeardAt = now(),
    };
  }
  connections = grow(connections, connectionCount, sizeof(Connection *));
  return connections[connectionCount++] = connection;
}

Connection *connectionNumbered(int number) {
  return number >= 0 && number < connectionCount ? connections[number] : NULL;
}

/** The ends of all connections are numbered from 0 to `connectionCount * SIDES - 1`. */
static End *endNumbered(int number) {
  return &connections[number / SIDES]->ends[number % SIDES];
}

static int numberOf(const End *end) {
  return end->connection->number * SIDES + (int)(end - end->connection->ends);
}

static int bufferSize(const End *end, int option, int automatic) {
  const SocketOption *set = findOption(end->socket, SOL_SOCKET, option);
  return set == NULL ? automatic : set->value[0];
}

static void setSendBuffer(int socket, int wanted) {
  const int size = wanted < MIN_BUFFER ? MIN_BUFFER : wanted > MAX_BUFFER ? MAX_BUFFER : wanted;
  if (socket >= 0) setsockopt(socket, SOL_SOCKET, SO_SNDBUF, &size, sizeof size);
}

void sizeBuffers(const End *end, int borrowed) {
  setSendBuffer(borrowed, bufferSize(end, SO_SNDBUF, MAX_BUFFER));
  setSendBuffer(end->proxy, bufferSize(end, SO_RCVBUF, MAX_BUFFER));
}

static bool isWindowOpen(const End *sender) {
  const size_t window =
      (size_t)bufferSize(sender, SO_SNDBUF, SEND_WINDOW) + (size_t)bufferSize(sender->peer, SO_RCVBUF, RECEIVE_WINDOW);
  return sender->peer->queued < window;
}

/** While the window is closed, the proxy is not read, so that the process's buffer fills up and it blocks. */
static void watchProxy(End *end) {
  if (end->proxy < 0) return;
  const bool isBlocked = end->isSending && !isWindowOpen(end);
  const uint32_t events = (end->isSending && !isBlocked ? EPOLLIN : 0) | (end->isFull ? EPOLLOUT : 0);
  if (!isBlocked || !end->peer->isFull) {
    end->stalledSince = 0;
  } else if (end->stalledSince == 0) {
    end->stalledSince = now();
    expectAck(end, false);
  }
  if (events == end->watchedEvents) return;
  struct epoll_event event = {.events = events, .data.u64 = (u64)numberOf(end)};
  const int operation = events == 0 ? EPOLL_CTL_DEL : end->watchedEvents == 0 ? EPOLL_CTL_ADD : EPOLL_CTL_MOD;
  const int epoll = proxies[isControllerMachine(end->machine) ? CONTROLLER : NODES];
  if (epoll_ctl(epoll, operation, end->proxy, &event) != 0) failCall("epoll_ctl");
  end->watchedEvents = events;
}

void startSending(End *end) {
  end->isSending = true;
  watchProxy(end);
}

void closeProxy(End *end) {
  end->isSending = end->isFull = false;
  watchProxy(end);
  if (end->proxy < 0) return;
  close(end->proxy);
  end->proxy = -1;
  if (end->peer->proxy >= 0) return;
  tapTraffic(STREAM_CLOSED, end->machine, end->peer->machine, 0, (unsigned)numberOf(end), NULL, 0);
  tapTraffic(STREAM_CLOSED, end->peer->machine, end->machine, 0, (unsigned)numberOf(end->peer), NULL, 0);
}

static Message *enqueue(u64 arrival, End *receiver, MessageKind kind, const void *bytes, size_t size) {
  Message *message = allocate(sizeof *message + size);
  const Fate fate = {.arrive = arrive, .from = receiver->peer->machine, .to = receiver->machine, .sentAt = now()};
  *message = (Message){.fate = fate, .kind = kind, .receiver = receiver, .size = size};
  if (receiver->last != NULL) message->fate.earlier = &receiver->last->fate;
  if (size > 0) memcpy(message->bytes, bytes, size);
  *(receiver->last == NULL ? &receiver->first : &receiver->last->later) = message;
  receiver->last = message;
  receiver->queued += size;
  scheduleEvent(arrival, arrive, message, 0);
  return message;
}

void sendControlAt(u64 arrival, End *receiver, MessageKind kind) {
  enqueue(arrival, receiver, kind, NULL, 0);
}

void sendControl(End *receiver, MessageKind kind) {
  sendControlAt(arrivalInStream(receiver->peer->machine, receiver->machine, 0), receiver, kind);
}

void sendReset(End *sender) {
  if (sender->hasSentReset || sender->machine->isOff || sender->peer->proxy < 0) return;
  sender->hasSentReset = true;
  sendControl(sender->peer, RESET);
}

int borrowSocket(const End *end) {
  for (int i = processCount - 1; i >= 0 && end->socket != NULL; i--) {
    const Process *process = processes[i];
    if (!process->isAlive || process->machine != end->machine) continue;
    const int borrowed = (int)syscall(SYS_pidfd_getfd, process->pidfd, end->descriptor, 0);
    if (borrowed >= 0 && inodeOf(borrowed) == end->socket->inode) return borrowed;
    if (borrowed >= 0) close(borrowed);
  }
  return -1;
}

// The kernel flags a Unix socket with an error if its other end is closed with unread bytes.
void abortEnd(End *end, int error) {
  static char unsent[MAX_READ];
  if (end->proxy < 0) return;
  if (error == ECONNRESET && end->hasReceivedFin) { // reads keep returning 0, and writes fail with EPIPE
    while (read(end->proxy, unsent, sizeof unsent) > 0) continue;
  } else {
    CLOSED_AT_END borrowed = borrowSocket(end);
    if (borrowed >= 0) send(borrowed, "", 1, MSG_DONTWAIT | MSG_NOSIGNAL);
    const bool isRefusal = error == ECONNRESET && end == &end->connection->ends[CLIENT] && !end->connection->isOpen;
    if (end->socket != NULL) raiseSocketError(end->socket, end->machine, isRefusal ? ECONNREFUSED : error);
  }
  end->isGone = true;
  closeProxy(end);
}

static void receiveFin(End *end) {
  if (end->proxy >= 0) shutdown(end->proxy, SHUT_WR);
  end->hasReceivedFin = true;
  if (!end->peer->hasReceivedFin) return;
  closeProxy(end);
  closeProxy(end->peer);
}

static void receiveReset(End *end) {
  abortEnd(end, ECONNRESET);
  closeProxy(end->peer);
}

/** Returns false if the process's buffer is full. */
static bool deliverBytes(End *end, Message *message) {
  if (end->proxy < 0) return true;
  const ssize_t size =
      send(end->proxy, message->bytes + message->delivered, message->size - message->delivered, MSG_NOSIGNAL);
  if (size < 0 && errno != EAGAIN) { // the process has closed its socket
    sendReset(end);
    return true;
  }
  if (size > 0) {
    tapTraffic(BYTES_DELIVERED, end->peer->machine, end->machine, 0, (unsigned)numberOf(end->peer), NULL, (size_t)size);
    message->delivered += (size_t)size;
    end->peer->stalledSince = 0;
    end->hasUnansweredData = true;
  }
  return message->delivered == message->size;
}

static bool deliverMessage(End *end, Message *message) {
  if (end->isGone) {
    if (message->kind != RESET && message->kind != REFUSAL) sendReset(end);
    return true;
  }
  switch (message->kind) {
    case SYN: receiveSyn(end->connection); break;
    case SYN_ACK: receiveSynAck(end->connection); break;
    case REFUSAL:
      trace("connection %d is refused", end->connection->number);
      abortEnd(end, ECONNREFUSED);
      break;
    case BYTES: return deliverBytes(end, message);
    case FIN: receiveFin(end); break;
    case RESET: receiveReset(end); break;
  }
  return true;
}

static void retryDelivery(void *subject, u64 detail);

/** Delivers in order. Only a reset overtakes messages that are stuck. */
static void deliver(End *end) {
  if (end->awaitsRetry) return;
  end->isFull = false;
  for (Message *message; (message = end->first) != NULL && message->hasArrived;) {
    const u64 delay = message->kind == BYTES ? delayForPause(end->peer->machine, end->machine) : 0;
    if (delay > 0) {
      end->awaitsRetry = true;
      scheduleEvent(now() + delay, retryDelivery, end, 0);
      break;
    }
    if (!deliverMessage(end, message)) {
      end->isFull = true;
      break;
    }
    end->first = message->later;
    if (end->first == NULL)
      end->last = NULL;
    else
      end->first->fate.earlier = NULL;
    end->queued -= message->size;
    free(message);
  }
  if (end->hasResetArrived && (end->isFull || end->hasGap)) receiveReset(end);
  watchProxy(end);
  watchProxy(end->peer);
}

static void retryDelivery(void *subject, u64 detail) {
  End *end = subject;
  (void)detail;
  end->awaitsRetry = false;
  deliver(end);
}

static void hold(Message *message) {
  End *sender = message->receiver->peer;
  message->wasHeld = true;
  *(lastHeld == NULL ? &firstHeld : &lastHeld->nextHeld) = message;
  lastHeld = message;
  expectAck(message->kind == SYN_ACK || message->kind == REFUSAL ? sender->peer : sender, true);
}

static void recordArrival(const Message *message) {
  End *receiver = message->receiver, *sender = receiver->peer;
  receiver->lastHeardAt = now();
  receiver->unansweredProbes = 0;
  receiver->hasResetArrived |= message->kind == RESET;
  if (!isCut(receiver->machine, sender->machine)) {
    sender->lastHeardAt = sender->lastAckedAt = now();
    sender->unansweredProbes = 0;
  } else if (sender->ackLostSince == 0) {
    sender->ackLostSince = message->fate.sentAt;
    expectAck(sender, true);
  }
}

static void arrive(void *subject, u64 detail) {
  Message *message = subject;
  End *receiver = message->receiver;
  const End *sender = receiver->peer;
  const Machine *from = sender->machine, *to = receiver->machine;
  (void)detail;
  if (isPutOff(&message->fate)) return;
  if (isLostInCrash(&message->fate)) message->kind = RESET;
  if (message->fate.isThrough && !message->wasHeld && !to->isOff) {
    message->hasArrived = true;
  } else if (sender->isGone && message->kind != RESET) { // data on the wire arrives, but nothing is retransmitted
    if (message->wasHeld || to->isOff || linkBetween(from, to)->rule.drops)
      receiver->hasGap = true;
    else
      message->hasArrived = true;
  } else if (isCut(from, to) || (message->kind == SYN && isCut(to, from))) { // a handshake needs both directions
    hold(message);
    return;
  } else {
    message->hasArrived = true;
  }
  if (message->hasArrived) recordArrival(message);
  if (!receiver->isFull || receiver->hasResetArrived) deliver(receiver);
}

void releaseMessages(void) {
  Message *message = firstHeld;
  firstHeld = lastHeld = NULL;
  for (u64 at = 0; message != NULL; at++) {
    Message *next = message->nextHeld;
    if (at == 0) at = arrivalInStream(message->receiver->peer->machine, message->receiver->machine, message->size);
    message->nextHeld = NULL;
    scheduleEvent(at, arrive, message, 0);
    message = next;
  }
  for (int i = 0; i < connectionCount * SIDES; i++) {
    End *end = endNumbered(i);
    if (end->ackLostSince != 0 && !isCut(end->peer->machine, end->machine)) end->ackLostSince = 0;
  }
}

void resetConnections(const Machine *a, const Machine *b) {
  for (int i = 0; i < connectionCount * SIDES; i++) {
    End *end = endNumbered(i);
    if (end->machine != a || end->peer->machine != b || (end->proxy < 0 && end->peer->proxy < 0)) continue;
    trace("connection %d is reset", end->connection->number);
    abortEnd(end, ECONNRESET);
    abortEnd(end->peer, ECONNRESET);
  }
}

void silenceConnections(const Machine *machine) {
  for (int i = 0; i < connectionCount * SIDES; i++) {
    End *end = endNumbered(i);
    if (end->machine != machine || end->proxy < 0) continue;
    end->isGone = end->hasLostPower = true;
    closeProxy(end);
    deliver(end); // discards what had arrived
  }
}

// A peer notices the reboot when it next sends. An idle one would wait forever, unless a firewall in between resets the
// connection; the seed decides this for each reboot. Client connections are always reset.
void resetAfterReboot(const Machine *machine) {
  Stream stream = streamOf(REBOOTS, (u64)machine->number, machine->reboots);
  const bool resetsIdlePeers = drawFrom(&stream) % 2 != 0;
  for (int i = 0; i < connectionCount * SIDES; i++) {
    End *end = endNumbered(i);
    if (end->machine != machine || !end->hasLostPower) continue;
    end->hasLostPower = false;
    if (resetsIdlePeers || isControllerMachine(end->peer->machine) || !end->connection->isOpen) sendReset(end);
  }
}

/** A process that closes its socket with SO_LINGER 0 resets the connection. */
static bool isAbortiveClose(const End *end) {
  const SocketOption *linger = findOption(end->socket, SOL_SOCKET, SO_LINGER);
  struct pollfd proxy = {end->proxy, 0, 0};
  return linger != NULL && linger->value[0] != 0 && linger->value[1] == 0 && poll(&proxy, 1, 0) > 0;
}

static void noticeSend(Machine *from, const Machine *to) {
  noticeEvent(from, isControllerMachine(to) ? REPLIES : SENDS);
  if (!isControllerMachine(to) || from->disk == NULL || !isAwaited(from, UNSYNCED_REPLIES)) return;
  if (hasUnsyncedChanges(from->disk) && !isSyncing(from, NULL)) noticeEvent(from, UNSYNCED_REPLIES);
}

static void collectFrom(End *end) {
  static char bytes[MAX_READ];
  Machine *from = end->machine, *to = end->peer->machine;
  const int number = end->connection->number;
  const ssize_t size = read(end->proxy, bytes, sizeof bytes);
  if (size < 0 && errno == EAGAIN) return;
  if (size <= 0) {
    trace("connection %d: %s ends it", number, from->name);
    end->isSending = false;
    if (size < 0 || isAbortiveClose(end)) // an error: the process left bytes unread
      sendReset(end);
    else
      sendControl(end->peer, FIN);
  } else {
    noteTraffic(from, to, (size_t)size);
    trace("connection %d: %s sends %zd bytes %016llx", number, from->name, size,
          (unsigned long long)hashOf(bytes, (size_t)size));
    traceText(bytes, (size_t)size);
    const int port = end->connection->ends[SERVER].address.port;
    tapTraffic(BYTES_SENT, from, to, port, (unsigned)numberOf(end), bytes, (size_t)size);
    Message *message = enqueue(arrivalInStream(from, to, (size_t)size), end->peer, BYTES, bytes, (size_t)size);
    noteMessage(from, to, &message->fate, (size_t)size, end->hasUnansweredData && end == &end->connection->ends[SERVER]);
    end->hasUnansweredData = false;
    expectAck(end, false);
    noticeSend(from, to);
  }
  watchProxy(end);
}

static int byEnd(const void *a, const void *b) {
  const u64 x = ((const struct epoll_event *)a)->data.u64, y = ((const struct epoll_event *)b)->data.u64;
  return x < y ? -1 : x > y;
}

bool collectMessages(Party party) {
  bool hasWorked = false;
  struct epoll_event ready[256];
  for (int count; (count = epoll_wait(proxies[party], ready, 256, 0)) > 0; hasWorked = true) {
    qsort(ready, (size_t)count, sizeof *ready, byEnd); // the kernel's order may differ from run to run
    for (int i = 0; i < count; i++) {
      End *end = endNumbered((int)ready[i].data.u64);
      if ((end->watchedEvents & EPOLLIN) != 0 && ready[i].events != EPOLLOUT) collectFrom(end);
      if (end->isFull && ready[i].events != EPOLLIN) deliver(end);
    }
  }
  return hasWorked;
}
