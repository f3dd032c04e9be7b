// Retransmission timeouts, TCP_USER_TIMEOUT and keep-alive, with the defaults of tcp(7).

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

#include "cluster/events.h"
#include "cluster/trace.h"
#include "network/connection.h"

#define RETRANSMISSION_TIMEOUT (924 * SECONDS) // tcp_retries2
#define FIRST_RETRANSMISSION (200 * MILLISECONDS)

static u64 tcpOption(const End *end, int name) {
  return (u64)optionValue(end->socket, IPPROTO_TCP, name);
}

static u64 earlier(u64 a, u64 b) {
  return a < b ? a : b;
}

static void timerIsDue(void *subject, u64 at) {
  End *end = subject;
  if (end->timerAt != at) return;
  end->timerAt = 0;
  checkTimeouts(end);
}

static void checkBy(End *end, u64 at) {
  if (at == FOREVER || (end->timerAt != 0 && end->timerAt <= at)) return;
  end->timerAt = at;
  scheduleEvent(at, timerIsDue, end, at);
}

/** When the end started waiting for an acknowledgment, or FOREVER if it is not waiting. */
static u64 unacknowledgedSince(const End *end) {
  if (end->ackLostSince != 0) return end->ackLostSince;
  for (const Message *message = end->peer->first; message != NULL; message = message->later)
    if (!message->hasArrived) return message->fate.sentAt > end->lastAckedAt ? message->fate.sentAt : end->lastAckedAt;
  return FOREVER;
}

/** The wait after each SYN doubles, from one second up to two minutes. */
static u64 connectTimeout(const End *end) {
  u64 seconds = 0;
  for (u64 i = 0; i <= tcpOption(end, TCP_SYNCNT); i++) seconds += i < 7 ? 1u << i : 120;
  return seconds * SECONDS;
}

static u64 retransmissionDeadline(const End *end, u64 userTimeout) {
  const Connection *connection = end->connection;
  if (end == &connection->ends[CLIENT] && !connection->isOpen)
    return connection->startedAt + (userTimeout > 0 ? userTimeout + FIRST_RETRANSMISSION : connectTimeout(end));
  u64 since = unacknowledgedSince(end);
  if (userTimeout > 0 && end->stalledSince != 0) since = earlier(since, end->stalledSince);
  if (since == FOREVER) return FOREVER;
  return since + (userTimeout > 0 ? userTimeout + FIRST_RETRANSMISSION : RETRANSMISSION_TIMEOUT);
}

static void sendProbe(End *end) {
  End *peer = end->peer;
  if (isCut(end->machine, peer->machine) || isCut(peer->machine, end->machine)) {
    end->unansweredProbes++;
    end->nextProbeAt = now() + tcpOption(end, TCP_KEEPINTVL) * SECONDS;
    return;
  }
  end->lastHeardAt = now();
  end->unansweredProbes = 0;
  if (peer->isGone) sendReset(peer);
}

static u64 nextProbeTime(const End *end) {
  return end->unansweredProbes > 0 ? end->nextProbeAt : end->lastHeardAt + tcpOption(end, TCP_KEEPIDLE) * SECONDS;
}

static bool hasKeepAliveFailed(const End *end, u64 userTimeout) {
  if (userTimeout > 0) return end->unansweredProbes > 0 && now() - end->lastHeardAt >= userTimeout;
  return (u64)end->unansweredProbes >= tcpOption(end, TCP_KEEPCNT);
}

static void timeOut(End *end) {
  trace("connection %d times out on %s", end->connection->number, end->machine->name);
  abortEnd(end, ETIMEDOUT);
}

void checkTimeouts(End *end) {
  if (end->proxy < 0) return;
  const u64 userTimeout = tcpOption(end, TCP_USER_TIMEOUT) * MILLISECONDS;
  const u64 deadline = retransmissionDeadline(end, userTimeout);
  if (deadline <= now()) {
    timeOut(end);
    return;
  }
  checkBy(end, deadline);
  if (optionValue(end->socket, SOL_SOCKET, SO_KEEPALIVE) == 0) return;
  // Only idle connections are probed.
  if (deadline == FOREVER && nextProbeTime(end) <= now()) {
    if (hasKeepAliveFailed(end, userTimeout)) {
      timeOut(end);
      return;
    }
    sendProbe(end);
  }
  const u64 next = nextProbeTime(end);
  checkBy(end, next > now() ? next : now() + tcpOption(end, TCP_KEEPIDLE) * SECONDS);
}

void expectAck(End *end, bool isLost) {
  const u64 userTimeout = tcpOption(end, TCP_USER_TIMEOUT) * MILLISECONDS;
  if (userTimeout > 0)
    checkBy(end, now() + userTimeout);
  else if (isLost)
    checkBy(end, now() + earlier(connectTimeout(end), RETRANSMISSION_TIMEOUT) / 2); // early enough for either timeout
}
