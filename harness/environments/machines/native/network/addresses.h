// Internet sockets of the programs are Unix sockets here. Their names carry the Internet address that programs see.
#ifndef NETWORK_ADDRESSES_H
#define NETWORK_ADDRESSES_H

#include <sys/socket.h>
#include <sys/un.h>

#include "scheduler/thread.h"

typedef struct {
  uint32_t address; // in network byte order
  int port;
} SocketAddress;

/** For netlink sockets, with which programs ask the kernel. The port is their number. */
#define KERNEL_ADDRESS 0xffffffffu

typedef struct {
  struct sockaddr_un name;
  socklen_t size;
} UnixName;

/** `kind` and the place make it unique. */
UnixName unixNameOf(const char *kind, SocketAddress place);
/** False: not a name of ours. */
bool addressOfName(const UnixName *name, SocketAddress *place);
/** The number in the kind of a name, such as 12 in `s12`; -1: it has none. */
int numberOfName(const UnixName *name);
/** Writes it where a call like getsockname returns an address. `room`: what the program has reserved. */
void returnAddress(const Thread *thread, SocketAddress place, u64 to, u64 sizeAddress, socklen_t room);
/** An Internet address in the program's memory. Returns its family, 0 if there is none. */
int readAddress(const Thread *thread, u64 from, u64 size, SocketAddress *place);

// The kernel keeps a priority for each socket, and does not use it for Unix sockets: it says what the program asked for.
typedef enum { NOT_INTERNET = 0, KERNEL_MESSAGES = 4, INTERNET_STREAM = 5, INTERNET_DATAGRAMS = 6 } SocketKind;
void markSocket(int socket, SocketKind kind);
SocketKind socketKind(int socket);
u64 inodeOf(int socket);

#endif
