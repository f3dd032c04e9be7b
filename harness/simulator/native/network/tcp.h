// TCP between the machines.
#ifndef NETWORK_TCP_H
#define NETWORK_TCP_H

#include "network/links.h"
#include "network/socket.h"

void openNetwork(void);
/**
 * Collects what the party's processes have sent, and delivers pending data to those that have room for it. Returns false
 * if there was nothing to do.
 */
bool collectMessages(Party party);
/** Retransmits messages that were held at cut links. */
void releaseMessages(void);
void resetConnections(const Machine *a, const Machine *b);
/** The machine loses power: it forgets its connections without telling the other ends. */
void silenceConnections(const Machine *machine);
void resetAfterReboot(const Machine *machine);

/** Completes `connect`, or blocks the thread. */
void connectStream(Thread *thread, Socket *socket, int borrowed, Machine *to, SocketAddress address);
/** A process has accepted a connection as `descriptor`. Returns the client's address. */
SocketAddress acceptStream(Socket *socket, int borrowed, int descriptor);

#endif
