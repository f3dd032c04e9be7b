// A TCP socket whose `connect` has failed can connect again. A Unix socket cannot, so it is replaced.
#ifndef NETWORK_SOCKET_RENEWAL_H
#define NETWORK_SOCKET_RENEWAL_H

#include "network/socket.h"

/**
 * At a call of `connect`: gives the descriptor a new socket with the same flags, options, address and epoll
 * registrations, and lets the thread repeat the call.
 */
void renewSocket(Thread *thread, const Socket *socket, int borrowed);

#endif
