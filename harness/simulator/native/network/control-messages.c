#include "network/control-messages.h"

#include <errno.h>
#include <stddef.h>
#include <string.h>

#include "network/interfaces.h"
#include "network/known-options.h"
#include "tracing/tracee.h"

/** The default of `net.core.optmem_max` in Linux 6.1. */
enum { MAX_SENT_CONTROL = 20480 };
enum { MAX_CONTROL = 1024 };

/** The kernel's `struct cmsghdr`, whose size field is wider than musl's. */
typedef struct {
  u64 size;
  int level, type;
} ControlHeader;

typedef struct {
  u64 address, size;
} ControlBuffer;

static bool readControlBuffer(const Thread *thread, u64 message, ControlBuffer *buffer) {
  return message != 0 && readMemory(thread, message + offsetof(struct msghdr, msg_control), buffer, sizeof *buffer);
}

/** NULL: the message sets no field that is simulated. */
static int *fieldOf(PacketHeader *header, ControlHeader control, int level) {
  if (control.level != level) return NULL;
  if (control.type == (level == IPPROTO_IP ? IP_TTL : IPV6_HOPLIMIT)) return &header->hopLimit;
  return control.type == (level == IPPROTO_IP ? IP_TOS : IPV6_TCLASS) ? &header->trafficClass : NULL;
}

long readPacketHeader(const Thread *thread, const Socket *socket, u64 message, PacketHeader *header) {
  const bool isIpv6 = header->destination == IPV6_LOOPBACK;
  const int level = isIpv6 ? IPPROTO_IPV6 : IPPROTO_IP;
  header->hopLimit = optionValue(socket, level, isIpv6 ? IPV6_UNICAST_HOPS : IP_TTL);
  header->trafficClass = optionValue(socket, level, isIpv6 ? IPV6_TCLASS : IP_TOS);
  header->segmentSize = (uint16_t)optionValue(socket, IPPROTO_UDP, SEGMENT_SIZE);
  unsigned char bytes[MAX_SENT_CONTROL];
  ControlBuffer buffer;
  ControlHeader control;
  if (!readControlBuffer(thread, message, &buffer) || buffer.size == 0) return 0;
  if (buffer.size > sizeof bytes) return -ENOBUFS;
  if (!readMemory(thread, buffer.address, bytes, buffer.size)) return -EFAULT;
  for (size_t at = 0; at + sizeof control <= buffer.size; at += CMSG_ALIGN(control.size)) {
    memcpy(&control, bytes + at, sizeof control);
    if (control.size < sizeof control || control.size > buffer.size - at) return -EINVAL;
    if (control.level == IPPROTO_UDP) {
      if (control.type != SEGMENT_SIZE || control.size != CMSG_LEN(sizeof header->segmentSize)) return -EINVAL;
      memcpy(&header->segmentSize, bytes + at + sizeof control, sizeof header->segmentSize);
    }
    int *field = fieldOf(header, control, level);
    if (field == NULL) continue;
    const bool isByte = control.type == IP_TOS && control.size == CMSG_LEN(1);
    if (!isByte && control.size != CMSG_LEN(sizeof *field)) return -EINVAL;
    int value = 0;
    memcpy(&value, bytes + at + sizeof control, control.size - sizeof control);
    if (value < -1 || value > 255) return -EINVAL;
    if (value >= 0) *field = value;
  }
  return 0;
}

typedef struct {
  const Socket *socket;
  unsigned char bytes[MAX_CONTROL];
  size_t room, size;
  int flags;
} Output;

/** Linux writes as much of a message as fits, unless not even its header does. */
static void put(Output *output, int level, int option, int type, const void *value, size_t size) {
  if (optionValue(output->socket, level, option) == 0) return;
  const size_t left = output->room - output->size;
  if (left < CMSG_LEN(size)) output->flags = MSG_CTRUNC;
  if (left < sizeof(ControlHeader)) return;
  const ControlHeader control = {left < CMSG_LEN(size) ? left : CMSG_LEN(size), level, type};
  memcpy(output->bytes + output->size, &control, sizeof control);
  memcpy(output->bytes + output->size + sizeof control, value, control.size - sizeof control);
  output->size += left < CMSG_SPACE(size) ? left : CMSG_SPACE(size);
}

int returnPacketHeader(const Thread *thread, const Socket *socket, u64 message, PacketHeader header) {
  ControlBuffer buffer;
  if (!readControlBuffer(thread, message, &buffer)) return 0;
  Output output = {socket, .room = buffer.address == 0 ? 0 : buffer.size < MAX_CONTROL ? buffer.size : MAX_CONTROL};
  const int interface = ntohl(header.destination) >> 24 == IN_LOOPBACKNET ? LOOPBACK_INTERFACE : MACHINES_INTERFACE;
  const struct in6_pktinfo ipv6 = {ipv6Of(header.destination), (unsigned)interface};
  const struct in_pktinfo ipv4 = {interface, {header.destination}, {header.destination}};
  put(&output, IPPROTO_IPV6, IPV6_RECVPKTINFO, IPV6_PKTINFO, &ipv6, sizeof ipv6);
  if (header.destination == IPV6_LOOPBACK) {
    put(&output, IPPROTO_IPV6, IPV6_RECVHOPLIMIT, IPV6_HOPLIMIT, &header.hopLimit, sizeof(int));
    put(&output, IPPROTO_IPV6, IPV6_RECVTCLASS, IPV6_TCLASS, &header.trafficClass, sizeof(int));
  } else {
    put(&output, IPPROTO_IP, IP_PKTINFO, IP_PKTINFO, &ipv4, sizeof ipv4);
    put(&output, IPPROTO_IP, IP_RECVTTL, IP_TTL, &header.hopLimit, sizeof(int));
    put(&output, IPPROTO_IP, IP_RECVTOS, IP_TOS, &header.trafficClass, 1);
  }
  if (output.size > 0) writeMemory(thread, buffer.address, output.bytes, output.size);
  writeMemory(thread, message + offsetof(struct msghdr, msg_controllen), &output.size, sizeof output.size);
  return output.flags;
}
