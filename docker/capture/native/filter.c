#include "filter.h"

#include <arpa/inet.h>
#include <errno.h>
#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <netinet/tcp.h>
#include <stdint.h>
#include <sys/socket.h>

#define ACCEPT UINT32_MAX
#define REJECT 0

// The filter's scratch memory.
enum { IS_TO_PEER, PROTOCOL };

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

static void requirePeer(int family, int destinationOffset, char **addresses, int addressCount) {
  // The lowest bit of an Ethernet address's first byte marks a group.
  load(BPF_B, SKF_LL_OFF);
  emit(BPF_ALU | BPF_AND, 1);
  emit(BPF_ST, IS_TO_PEER);
  emit(BPF_LDX | BPF_IMM, 1);
  int wordCount = family == AF_INET ? 1 : 4;
  for (int i = 0; i < addressCount; i++) {
    uint32_t words[4];
    if (inet_pton(family, addresses[i], words) != 1) continue;
    for (int word = 0; word < wordCount; word++) {
      load(BPF_W, destinationOffset + 4 * word);
      jump(BPF_JMP | BPF_JEQ, ntohl(words[word]), 0, 2 * (wordCount - word) - 1);
    }
    emit(BPF_STX, IS_TO_PEER);
  }
  emit(BPF_LD | BPF_MEM, IS_TO_PEER);
  rejectUnless(BPF_JEQ, 1);
}

// Expects the protocol's number in A.
static void requireTcpOrUdp(void) {
  emit(BPF_ST, PROTOCOL);
  jump(BPF_JMP | BPF_JEQ, IPPROTO_TCP, 2, 0);
  rejectUnless(BPF_JEQ, IPPROTO_UDP);
}

// Expects the IP header's size in X.
static void filterTransport(unsigned ignoredPort) {
  for (int portOffset = 0; portOffset <= 2; portOffset += 2) {
    emit(BPF_LD | BPF_IND | BPF_H, portOffset);
    returnIf(BPF_JEQ, ignoredPort, REJECT);
  }
  emit(BPF_LD | BPF_MEM, PROTOCOL);
  returnIf(BPF_JEQ, IPPROTO_UDP, ACCEPT);
  emit(BPF_LD | BPF_IND | BPF_B, 13);
  returnIf(BPF_JSET, TH_SYN | TH_FIN | TH_RST, ACCEPT);
  // A segment has data if it is longer than its two headers.
  emit(BPF_LD | BPF_IND | BPF_B, 12);
  emit(BPF_ALU | BPF_RSH, 4);
  emit(BPF_ALU | BPF_MUL, 4);
  emit(BPF_ALU | BPF_ADD | BPF_X, 0);
  emit(BPF_MISC | BPF_TAX, 0);
  emit(BPF_LD | BPF_LEN, 0);
  returnIf(BPF_JGT | BPF_X, 0, ACCEPT);
  emit(BPF_RET, REJECT);
}

static void filterIpv4(unsigned ignoredPort, char **addresses, int addressCount) {
  const uint32_t fragmentBits = 0x3fff;
  requirePeer(AF_INET, 16, addresses, addressCount);
  load(BPF_B, 9);
  requireTcpOrUdp();
  load(BPF_H, 6);
  returnIf(BPF_JSET, fragmentBits, ACCEPT);
  emit(BPF_LDX | BPF_MSH | BPF_B, 0);
  filterTransport(ignoredPort);
}

static void filterIpv6(unsigned ignoredPort, char **addresses, int addressCount) {
  requirePeer(AF_INET6, 24, addresses, addressCount);
  load(BPF_B, 6);
  returnIf(BPF_JEQ, IPPROTO_FRAGMENT, ACCEPT);
  requireTcpOrUdp();
  emit(BPF_LDX | BPF_IMM, 40);
  filterTransport(ignoredPort);
}

bool attachFilter(int packetSocket, unsigned ignoredPort, char **addresses, int addressCount) {
  load(BPF_W, SKF_AD_OFF + SKF_AD_PKTTYPE);
  rejectUnless(BPF_JEQ, PACKET_OUTGOING);
  load(BPF_W, SKF_AD_OFF + SKF_AD_PROTOCOL);
  jump(BPF_JMP | BPF_JEQ, ETH_P_IP, 1, 0);
  unsigned skipIpv4 = length;
  emit(BPF_JMP | BPF_JA, 0);
  filterIpv4(ignoredPort, addresses, addressCount);
  program[skipIpv4].k = length - skipIpv4 - 1;
  rejectUnless(BPF_JEQ, ETH_P_IPV6);
  filterIpv6(ignoredPort, addresses, addressCount);
  if (length > BPF_MAXINSNS) {
    errno = E2BIG;
    return false;
  }
  struct sock_fprog filter = {length, program};
  return setsockopt(packetSocket, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter) == 0;
}
