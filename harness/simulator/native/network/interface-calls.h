// Handles queries for network interfaces, through `ioctl` or netlink.
#ifndef NETWORK_INTERFACE_CALLS_H
#define NETWORK_INTERFACE_CALLS_H

#include "cluster/thread.h"

void callInterfaceIoctl(Thread *thread);
/** Gives a new socket the name that messages from the kernel are sent to. */
void nameKernelSocket(const Thread *thread, int socket);
/** Handles a netlink request, whose reply is available immediately. Returns the call's result. */
long askKernel(const Thread *thread, int protocol, int borrowed, const char *bytes, size_t size);

#endif
