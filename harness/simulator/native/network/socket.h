// The state of an Internet socket that the underlying Unix socket cannot hold: options, errors and the bound port.
#ifndef NETWORK_SOCKET_H
#define NETWORK_SOCKET_H

#include "network/addresses.h"

typedef enum { KERNEL_MESSAGES, INTERNET_STREAM, INTERNET_DATAGRAMS } SocketKind;

typedef struct {
  int level, name;
  int value[2]; // SO_LINGER has two numbers
} SocketOption;

typedef struct Socket {
  SocketKind kind;
  bool isIpv6;
  int protocol; // NETLINK_… or IPPROTO_…
  u64 inode;
  SocketOption *options; // those that were set
  int optionCount;
  int pendingError; // is reported once, by the next call that uses the socket
  bool isBound;     // by `bind`, to `requested`
  SocketAddress requested;
  SocketAddress peer; // of a connected UDP socket; address 0: none
  struct End *end;    // of a TCP connection; NULL: none
} Socket;

/** Registers a borrowed descriptor with the kind and options of `model`. */
Socket *addSocket(int borrowed, const Socket *model);
/** NULL: not an Internet socket. */
Socket *findSocket(u64 inode);
Socket *socketOf(int borrowed);
u64 inodeOf(int borrowed);

/** NULL: it was not set. */
const SocketOption *findOption(const Socket *socket, int level, int name);
/** The value that was set, or Linux's default. `socket` may be NULL. */
int optionValue(const Socket *socket, int level, int name);
void setOption(Socket *socket, SocketOption option);
/** Copies SO_RCVTIMEO and SO_SNDTIMEO, which the Unix sockets hold. */
void copyTimeouts(int from, int to);

/** Sets the pending error, and wakes the threads that wait for the socket. */
void raiseSocketError(Socket *socket, const Machine *machine, int error);
/** Returns the pending error and clears it. */
int takeSocketError(Socket *socket, int borrowed);

/** Returns 0 or a negative error. Port 0 takes a free one. */
long bindSocket(Machine *machine, const Socket *socket, int borrowed, SocketAddress address);
/**
 * Calls `attempt` with the names of the sockets that may be bound to this address, until it returns something else
 * than ECONNREFUSED. `choice` selects among sockets that share a port with SO_REUSEPORT.
 */
int tryBoundSockets(const Machine *machine, SocketKind kind, SocketAddress address, u64 choice,
                    int (*attempt)(const UnixName *name, void *context), void *context);
/** False: the socket has no address yet. */
bool localAddress(int borrowed, SocketAddress *address);

#endif
