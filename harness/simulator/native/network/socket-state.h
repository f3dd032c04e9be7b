// A socket's addresses and state, as calls and /proc show them.
#ifndef NETWORK_SOCKET_STATE_H
#define NETWORK_SOCKET_STATE_H

#include "network/connection.h"

SocketAddress ownAddress(const Machine *machine, const Socket *socket, int borrowed);
/** False: it is not connected. */
bool peerAddress(const Socket *socket, SocketAddress *address);
bool isListening(int borrowed);
/** TCP_ESTABLISHED and so on. `end` may be NULL. */
int tcpState(const End *end, int borrowed);

#endif
