// TCP between the machines.
#ifndef NETWORK_TCP_H
#define NETWORK_TCP_H

#include "network/links.h"
#include "network/socket.h"

void openNetwork(void);
/** Takes what the processes have sent, and delivers what they have made room for. */
void collectMessages(void);
/** Sends again what was held at links that were cut. */
void releaseMessages(void);
void resetConnections(const Machine *a, const Machine *b);
/** The machine loses power: it forgets its connections without telling the other ends. */
void silenceConnections(const Machine *machine);
void resetAfterReboot(const Machine *machine);

/** Answers `connect`, or lets the thread wait. */
void connectStream(Thread *thread, Socket *socket, int borrowed, Machine *to, SocketAddress address);
/** A process has accepted a connection as `descriptor`. Returns the client's address. */
SocketAddress acceptStream(Socket *socket, int borrowed, int descriptor);

#endif
