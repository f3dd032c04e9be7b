// How programs ask for the network interfaces: by `ioctl`, or by messages to the kernel (netlink).
#ifndef NETWORK_INTERFACE_CALLS_H
#define NETWORK_INTERFACE_CALLS_H

#include "scheduler/thread.h"

void callInterfaceIoctl(Thread *thread);
/** Gives a new socket the name that messages from the kernel are sent to. */
void nameKernelSocket(const Thread *thread, int socket);
/** For a message to the kernel, whose reply is there at once. Returns the result of the call. */
long askKernel(const Thread *thread, int borrowed, const char *bytes, size_t size);

#endif
