// The calls of programs that are about sockets and their addresses.
#ifndef NETWORK_SOCKET_CALLS_H
#define NETWORK_SOCKET_CALLS_H

#include "scheduler/thread.h"

void callSocket(Thread *thread);
void callBind(Thread *thread);
void callConnect(Thread *thread);
void callAccept(Thread *thread);
void callGetsockname(Thread *thread);
void callSetsockopt(Thread *thread);
void callGetsockopt(Thread *thread);

#endif
