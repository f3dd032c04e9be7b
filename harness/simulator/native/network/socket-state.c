#include "network/socket-state.h"

#include <netinet/in.h>
#include <netinet/tcp.h>

SocketAddress ownAddress(const Machine *machine, const Socket *socket, int borrowed) {
  SocketAddress address = socket->end == NULL ? (SocketAddress){0, 0} : socket->end->address, peer;
  if (socket->end == NULL) localAddress(borrowed, &address);
  // A socket that is bound to all addresses uses one of them for its peer.
  if (address.address == INADDR_ANY && (peerAddress(socket, &peer) || socket->end != NULL))
    address.address = peer.address == IPV6_LOOPBACK                 ? IPV6_LOOPBACK
                      : ntohl(peer.address) >> 24 == IN_LOOPBACKNET ? htonl(INADDR_LOOPBACK)
                                                                    : machine->address;
  return address;
}

bool peerAddress(const Socket *socket, SocketAddress *address) {
  const End *end = socket->end;
  *address = end == NULL ? socket->peer : end->peer->address;
  return end == NULL ? address->address != 0 : end->connection->isOpen || end == &end->connection->ends[SERVER];
}

bool isListening(int borrowed) {
  int listens = 0;
  getsockopt(borrowed, SOL_SOCKET, SO_ACCEPTCONN, &listens, &(socklen_t){sizeof listens});
  return listens != 0;
}

int tcpState(const End *end, int borrowed) {
  if (end == NULL || end->proxy < 0) return isListening(borrowed) ? TCP_LISTEN : TCP_CLOSE;
  if (end == &end->connection->ends[CLIENT] && !end->connection->isOpen) return TCP_SYN_SENT;
  return end->hasReceivedFin ? TCP_CLOSE_WAIT : end->isSending ? TCP_ESTABLISHED : TCP_FIN_WAIT2;
}
