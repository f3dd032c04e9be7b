// UDP between the machines. What a cut link carries is lost.
#ifndef NETWORK_UDP_H
#define NETWORK_UDP_H

#include "network/socket.h"

void connectDatagrams(const Thread *thread, Socket *socket, int borrowed, SocketAddress peer);
/** Carries out any call that sends, and returns its result. */
long sendDatagrams(Thread *thread, Socket *socket, int borrowed);
/** The same for a call that receives, without waiting. With -EAGAIN, `thread->written` messages have been received. */
long receiveDatagrams(Thread *thread, Socket *socket, int borrowed);

#endif
