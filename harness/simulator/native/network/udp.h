// UDP between the machines. Datagrams sent over a cut link are lost.
#ifndef NETWORK_UDP_H
#define NETWORK_UDP_H

#include "network/socket.h"

void connectDatagrams(const Thread *thread, Socket *socket, int borrowed, SocketAddress peer);
/** Executes any sending call, and returns its result. */
long sendDatagrams(Thread *thread, Socket *socket, int borrowed);
/** Executes any receiving call without blocking. On -EAGAIN, `thread->written` messages have been received. */
long receiveDatagrams(Thread *thread, Socket *socket, int borrowed);

#endif
