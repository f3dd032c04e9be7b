// Calls that create, name and connect sockets.
#ifndef NETWORK_SOCKET_CALLS_H
#define NETWORK_SOCKET_CALLS_H

#include "cluster/thread.h"

void callSocket(Thread *thread);
void callBind(Thread *thread);
void callListen(Thread *thread);
void callConnect(Thread *thread);
void callAccept(Thread *thread);
/** `getsockname` and `getpeername`. */
void callGetsockname(Thread *thread);

#endif
