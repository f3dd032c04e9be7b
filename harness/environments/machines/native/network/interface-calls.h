// How programs ask for the network interfaces: by `ioctl`, or by messages to the kernel (netlink).
#ifndef NETWORK_INTERFACE_CALLS_H
#define NETWORK_INTERFACE_CALLS_H

#include "scheduler/thread.h"

void callInterfaceIoctl(Thread *thread);
/** Gives a new socket the name that messages from the kernel are sent to. */
void nameKernelSocket(const Thread *thread, int socket);
/** Answers a call that sends to the kernel. The reply is there at once. */
void askKernel(Thread *thread, int socket);

#endif
