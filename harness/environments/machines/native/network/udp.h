// UDP between the machines. What a cut link carries is lost.
#ifndef NETWORK_UDP_H
#define NETWORK_UDP_H

#include "network/addresses.h"

bool isDatagram(int socket);
/** Answers the call. */
void sendDatagram(Thread *thread, int socket);
void callSendmmsg(Thread *thread);
/** Prepares a call that receives: the sender's address has to become an Internet address. */
void receiveDatagram(Thread *thread);
UnixName datagramName(const Machine *machine, SocketAddress place);
void connectDatagrams(const Thread *thread, int socket, SocketAddress place);
/** False: it is not connected. */
bool datagramPeer(int socket, SocketAddress *place);

#endif
