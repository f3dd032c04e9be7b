// `setsockopt` and `getsockopt` for Internet sockets.
#ifndef NETWORK_OPTION_CALLS_H
#define NETWORK_OPTION_CALLS_H

#include "cluster/thread.h"

void callSetsockopt(Thread *thread);
void callGetsockopt(Thread *thread);

#endif
