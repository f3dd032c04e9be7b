// Connections between the machines. The simulator holds the other end of each socket, and moves the bytes.
#ifndef NETWORK_TCP_H
#define NETWORK_TCP_H

#include "network/addresses.h"
#include "network/links.h"

/** How connections to a listening socket find it. */
UnixName listenerName(const Machine *machine, SocketAddress place);
/** Connects a program's socket. Returns 0 or an error as the call does; WAITS: the thread waits for the answer. */
enum { WAITS = 1 };
long openConnection(Thread *thread, int descriptor, Machine *to, SocketAddress place);
/** The error of a connection that failed while it was opened; 0: none. */
int connectionError(int socket);
/** Makes room for what the program sends, so that short writes are rare. */
void widenSocket(int socket);

/** A program has accepted a connection as this descriptor. */
void noteAccepted(int socket, int descriptor);

void openNetwork(void);
/** Takes what the programs have sent. */
void collectMessages(void);
/** What waited at links that are open again goes on. */
void releaseMessages(void);
void resetConnections(const Machine *a, const Machine *b);

#endif
