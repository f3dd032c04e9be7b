#include "filter.h"

#include <arpa/inet.h>
#include <errno.h>
#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <netinet/tcp.h>
#include <stdint.h>
#include <sys/socket.h>

#define REJECT 0

// The filter's scratch memory.
enum { HAS_PEER, PROTOCOL };

typedef struct {
  // Where the IP header has the peer's address.
  int ipv4PeerOffset, ipv6PeerOffset;
  bool acceptsAnyGroup;
  // The verdict for an accepted packet.
  uint32_t keptBytes;
} Direction;

static const Direction outgoing = {
    .ipv4PeerOffset = 16, .ipv6PeerOffset = 24, .acceptsAnyGroup = true, .keptBytes = UINT32_MAX};
// An arrival only has to be matched with its departure.
static const Direction incoming = {.ipv4PeerOffset = 12, .ipv6PeerOffset = 8, .keptBytes = 128};

static struct sock_filter program[BPF_MAXINSNS];
static unsigned length;

static void jump(uint16_t code, uint32_t value, uint8_t skipIfTrue, uint8_t skipIfFalse) {
  if (length < BPF_MAXINSNS) program[length] = (struct sock_filter){code, skipIfTrue, skipIfFalse, value};
  length++;
}

static void emit(uint16_t code, uint32_t value) { jump(code, value, 0, 0); }

static void load(uint16_t size, int offset) { emit(BPF_LD | BPF_ABS | size, offset); }

static void returnIf(uint16_t test, uint32_t value, uint32_t verdict) {
  jump(BPF_JMP | test, value, 0, 1);
  emit(BPF_RET, verdict);
}

static void rejectUnless(uint16_t test, uint32_t value) {
  jump(BPF_JMP | test, value, 1, 0);
  emit(BPF_RET, REJECT);
}

// The instructions up to `endIf` run only if A has this value.
static unsigned beginIf(uint32_t value) {
  jump(BPF_JMP | BPF_JEQ, value, 1, 0);
  emit(BPF_JMP | BPF_JA, 0);
  return length - 1;
}

static void endIf(unsigned skip) {
  if (skip < BPF_MAXINSNS) program[skip].k = length - skip - 1;
}

static void requirePeer(Direction direction, int family, char **addresses, int addressCount) {
  int peerOffset = family == AF_INET ? direction.ipv4PeerOffset : direction.ipv6PeerOffset;
  // The lowest bit of an Ethernet address's first byte marks a group.
  load(BPF_B, SKF_LL_OFF);
  emit(BPF_ALU | BPF_AND, direction.acceptsAnyGroup);
  emit(BPF_ST, HAS_PEER);
  emit(BPF_LDX | BPF_IMM, 1);
  int wordCount = family == AF_INET ? 1 : 4;
  for (int i = 0; i < addressCount; i++) {
    uint32_t words[4];
    if (inet_pton(family, addresses[i], words) != 1) continue;
    for (int word = 0; word < wordCount; word++) {
      load(BPF_W, peerOffset + 4 * word);
      jump(BPF_JMP | BPF_JEQ, ntohl(words[word]), 0, 2 * (wordCount - word) - 1);
    }
    emit(BPF_STX, HAS_PEER);
  }
  emit(BPF_LD | BPF_MEM, HAS_PEER);
  rejectUnless(BPF_JEQ, 1);
}

// Expects the protocol's number in A.
static void requireTcpOrUdp(void) {
  emit(BPF_ST, PROTOCOL);
  jump(BPF_JMP | BPF_JEQ, IPPROTO_TCP, 2, 0);
  rejectUnless(BPF_JEQ, IPPROTO_UDP);
}

// Expects the IP header's size in X.
static void filterTransport(Direction direction, unsigned ignoredPort) {
  for (int portOffset = 0; portOffset <= 2; portOffset += 2) {
    emit(BPF_LD | BPF_IND | BPF_H, portOffset);
    returnIf(BPF_JEQ, ignoredPort, REJECT);
  }
  emit(BPF_LD | BPF_MEM, PROTOCOL);
  returnIf(BPF_JEQ, IPPROTO_UDP, direction.keptBytes);
  emit(BPF_LD | BPF_IND | BPF_B, 13);
  returnIf(BPF_JSET, TH_SYN | TH_FIN | TH_RST, direction.keptBytes);
  // A segment has data if it is longer than its two headers.
  emit(BPF_LD | BPF_IND | BPF_B, 12);
  emit(BPF_ALU | BPF_RSH, 4);
  emit(BPF_ALU | BPF_MUL, 4);
  emit(BPF_ALU | BPF_ADD | BPF_X, 0);
  emit(BPF_MISC | BPF_TAX, 0);
  emit(BPF_LD | BPF_LEN, 0);
  returnIf(BPF_JGT | BPF_X, 0, direction.keptBytes);
  emit(BPF_RET, REJECT);
}

static void filterIpv4(Direction direction, unsigned ignoredPort, char **addresses, int addressCount) {
  const uint32_t fragmentBits = 0x3fff;
  requirePeer(direction, AF_INET, addresses, addressCount);
  load(BPF_B, 9);
  requireTcpOrUdp();
  load(BPF_H, 6);
  returnIf(BPF_JSET, fragmentBits, direction.keptBytes);
  emit(BPF_LDX | BPF_MSH | BPF_B, 0);
  filterTransport(direction, ignoredPort);
}

static void filterIpv6(Direction direction, unsigned ignoredPort, char **addresses, int addressCount) {
  requirePeer(direction, AF_INET6, addresses, addressCount);
  load(BPF_B, 6);
  returnIf(BPF_JEQ, IPPROTO_FRAGMENT, direction.keptBytes);
  requireTcpOrUdp();
  emit(BPF_LDX | BPF_IMM, 40);
  filterTransport(direction, ignoredPort);
}

static void filterIp(Direction direction, unsigned ignoredPort, char **addresses, int addressCount) {
  load(BPF_W, SKF_AD_OFF + SKF_AD_PROTOCOL);
  unsigned ifIpv4 = beginIf(ETH_P_IP);
  filterIpv4(direction, ignoredPort, addresses, addressCount);
  endIf(ifIpv4);
  rejectUnless(BPF_JEQ, ETH_P_IPV6);
  filterIpv6(direction, ignoredPort, addresses, addressCount);
}

bool attachFilter(int packetSocket, unsigned ignoredPort, char **addresses, int addressCount) {
  load(BPF_W, SKF_AD_OFF + SKF_AD_PKTTYPE);
  unsigned ifOutgoing = beginIf(PACKET_OUTGOING);
  filterIp(outgoing, ignoredPort, addresses, addressCount);
  endIf(ifOutgoing);
  // The bridge floods a packet if it does not know the receiver's port.
  returnIf(BPF_JEQ, PACKET_OTHERHOST, REJECT);
  filterIp(incoming, ignoredPort, addresses, addressCount);
  if (length > BPF_MAXINSNS) {
    errno = E2BIG;
    return false;
  }
  struct sock_fprog filter = {length, program};
  return setsockopt(packetSocket, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter) == 0;
}
