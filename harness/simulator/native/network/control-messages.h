// The fields of a datagram's IP header, which `sendmsg` sets and `recvmsg` reports in control messages.
#ifndef NETWORK_CONTROL_MESSAGES_H
#define NETWORK_CONTROL_MESSAGES_H

#include "network/socket.h"

typedef struct {
  int hopLimit, trafficClass;
  uint32_t destination;
  uint16_t segmentSize; // at which the data is divided into datagrams; 0: it is one
} PacketHeader;

/** `message` is the address of a `msghdr`, or 0. Returns 0 or a negative error. */
long readPacketHeader(const Thread *thread, const Socket *socket, u64 message, PacketHeader *header);
/** Writes the fields that the socket has asked for. Returns MSG_CTRUNC if they do not fit, and otherwise 0. */
int returnPacketHeader(const Thread *thread, const Socket *socket, u64 message, PacketHeader header);

#endif
