// Internet sockets are simulated with Unix sockets, whose names encode the Internet address that processes see.
#ifndef NETWORK_ADDRESSES_H
#define NETWORK_ADDRESSES_H

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>

#include "cluster/thread.h"
#include "support/text.h"

typedef struct {
  uint32_t address; // in network byte order
  int port;
} SocketAddress;

/** The address of netlink sockets. The port identifies the socket. */
#define KERNEL_ADDRESS 0xffffffffu
/** Stands for `::1`, in network byte order. It is 127.255.255.254, so that it is a loopback address too. */
#define IPV6_LOOPBACK 0xfeffff7fu

typedef struct {
  struct sockaddr_un name;
  socklen_t size;
} UnixName;

/** Later names differ from all earlier ones. */
void renewSocketNames(void);
/** `kind` and the address together make the name unique. */
UnixName unixNameOf(const char *kind, SocketAddress place);
/** Returns false if the simulator did not create this name. */
bool addressOfName(const UnixName *name, SocketAddress *place);
/** The number in the kind of a name, such as 12 in `s12`; -1: it has none. */
int numberOfName(const UnixName *name);
/** The TCP ports on which other machines can reach this one, or else those on loopback, one per line, in no particular order. */
void listListeningPorts(int machineNumber, bool onLoopback, Text *ports);
/** From now on, this port of every machine's loopback leads to this machine, and so does the same port of its own address. */
void shareLocalhostPort(Machine *owner, int port);
/** NULL: the port is not shared. */
Machine *ownerOfPort(int port);
/** The machine that a packet from `from` reaches; NULL: none has the address. */
Machine *destinationOf(Machine *from, SocketAddress address);
bool isOnLoopback(SocketAddress address);
/** As an IPv6 socket shows it. */
struct in6_addr ipv6Of(uint32_t address);
/**
 * Writes it where a call like `getsockname` returns an address and its size. An IPv6 socket shows IPv4 addresses as
 * `::ffff:a.b.c.d`.
 */
void returnAddress(const Thread *thread, SocketAddress address, bool isIpv6, u64 to, u64 sizeAddress);
/**
 * Reads an address from the process's memory and returns its family, or 0. `::`, `::1` and mapped IPv4 addresses count as
 * AF_INET. AF_INET6 stands for the other IPv6 addresses, which no interface has.
 */
int readAddress(const Thread *thread, u64 from, u64 size, SocketAddress *address);
/** Like `readAddress`, for a destination, where `0.0.0.0` and `::` stand for loopback. */
int readDestination(const Thread *thread, u64 from, u64 size, SocketAddress *address);

#endif
