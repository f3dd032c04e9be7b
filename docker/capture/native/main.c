// faultline-capture copies the packets between a node and its peers to standard output, until standard input closes.
// ../capture-records.ts describes the output. If a packet may be missing, it exits, and standard error has the rest of a
// sentence that starts with "the capture".

#include <arpa/inet.h>
#include <errno.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

#include "filter.h"

// The kernel hands over a block of packets when it is full, or after BATCH_MS.
enum { BLOCK_BYTES = 256 * 1024, BLOCK_COUNT = 64, BATCH_MS = 200 };
enum { RECORD_DEPARTURE, RECORD_ARRIVAL, RECORD_CHECKPOINT, RECORD_MARK };

static int packetSocket, clockWatch;
static char *ring;

static _Noreturn void fail(const char *problem) {
  fprintf(stderr, "%s\n", problem);
  exit(1);
}

static void require(bool succeeded, const char *action) {
  if (succeeded) return;
  fprintf(stderr, "could not %s (%s)\n", action, strerror(errno));
  exit(1);
}

static int64_t toNanos(int64_t seconds, int64_t nanos) { return seconds * 1000000000 + nanos; }

static int64_t readClock(clockid_t clock) {
  struct timespec time;
  require(clock_gettime(clock, &time) == 0, "read the clock");
  return toNanos(time.tv_sec, time.tv_nsec);
}

// The coarse clocks advance together, so their difference is exact, and the same in all captures.
static int64_t readWallOffset(void) {
  for (;;) {
    int64_t monotonic = readClock(CLOCK_MONOTONIC_COARSE);
    int64_t wall = readClock(CLOCK_REALTIME_COARSE);
    if (readClock(CLOCK_MONOTONIC_COARSE) == monotonic) return wall - monotonic;
  }
}

static void writeRecord(uint32_t kind, int64_t time, const void *body, uint32_t size) {
  struct {
    uint32_t kind, size;
    int64_t time;
  } header = {kind, size, time};
  fwrite(&header, sizeof header, 1, stdout);
  fwrite(body, size, 1, stdout);
}

static void openRing(unsigned ignoredPort, char **addresses, int addressCount) {
  // With protocol 0, nothing is captured before the filter is in place.
  packetSocket = socket(AF_PACKET, SOCK_DGRAM, 0);
  require(packetSocket >= 0, "open a packet socket");
  require(attachFilter(packetSocket, ignoredPort, addresses, addressCount), "set its filter");
  int version = TPACKET_V3;
  struct tpacket_req3 layout = {
      .tp_block_size = BLOCK_BYTES,
      .tp_block_nr = BLOCK_COUNT,
      .tp_frame_size = BLOCK_BYTES,
      .tp_frame_nr = BLOCK_COUNT,
      .tp_retire_blk_tov = BATCH_MS,
  };
  require(setsockopt(packetSocket, SOL_PACKET, PACKET_VERSION, &version, sizeof version) == 0 &&
              setsockopt(packetSocket, SOL_PACKET, PACKET_RX_RING, &layout, sizeof layout) == 0,
          "create its buffer");
  ring = mmap(NULL, BLOCK_BYTES * BLOCK_COUNT, PROT_READ | PROT_WRITE, MAP_SHARED, packetSocket, 0);
  require(ring != MAP_FAILED, "map its buffer");
  struct sockaddr_ll allInterfaces = {.sll_family = AF_PACKET, .sll_protocol = htons(ETH_P_ALL)};
  require(bind(packetSocket, (struct sockaddr *)&allInterfaces, sizeof allInterfaces) == 0, "bind its socket");
}

static void watchClock(void) {
  struct itimerspec never = {.it_value.tv_sec = UINT32_MAX};
  clockWatch = timerfd_create(CLOCK_REALTIME, TFD_NONBLOCK);
  require(timerfd_settime(clockWatch, TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET, &never, NULL) == 0,
          "watch the clock");
}

// Since the last call.
static bool wasClockSet(void) {
  uint64_t expirations;
  return read(clockWatch, &expirations, sizeof expirations) < 0 && errno == ECANCELED;
}

static void writeNextBlock(void) {
  static unsigned next;
  struct tpacket_block_desc *block = (void *)(ring + next * BLOCK_BYTES);
  struct tpacket_hdr_v1 *header = &block->hdr.bh1;
  if (!(__atomic_load_n(&header->block_status, __ATOMIC_ACQUIRE) & TP_STATUS_USER)) return;
  char *position = (char *)block + header->offset_to_first_pkt;
  for (uint32_t i = 0; i < header->num_pkts; i++) {
    struct tpacket3_hdr *packet = (void *)position;
    struct sockaddr_ll *link = (void *)(position + TPACKET_ALIGN(sizeof *packet));
    bool isOutgoing = link->sll_pkttype == PACKET_OUTGOING;
    if (isOutgoing && packet->tp_snaplen != packet->tp_len) fail("saw a packet that was too large to copy");
    writeRecord(isOutgoing ? RECORD_DEPARTURE : RECORD_ARRIVAL, toNanos(packet->tp_sec, packet->tp_nsec),
                position + packet->tp_net, packet->tp_snaplen);
    position += packet->tp_next_offset;
  }
  __atomic_store_n(&header->block_status, TP_STATUS_KERNEL, __ATOMIC_RELEASE);
  next = (next + 1) % BLOCK_COUNT;
}

// The time is read before the count, so that later packets are later than it. Steps are looked for after the count, so that none is
// missed that a counted packet has seen.
static void writeCheckpoint(uint32_t kind) {
  static int64_t packetCount;
  int64_t time = readClock(CLOCK_MONOTONIC);
  // Reading the counters resets them.
  struct tpacket_stats_v3 counters;
  socklen_t size = sizeof counters;
  require(getsockopt(packetSocket, SOL_PACKET, PACKET_STATISTICS, &counters, &size) == 0, "count its packets");
  if (counters.tp_drops > 0) fail("lost packets");
  packetCount += counters.tp_packets;
  int64_t body[] = {packetCount, readWallOffset(), wasClockSet()};
  writeRecord(kind, time, body, sizeof body);
}

static void answerRequest(void) {
  char request;
  if (read(STDIN_FILENO, &request, 1) != 1) exit(0);
  writeCheckpoint(RECORD_MARK);
}

int main(int argc, char **argv) {
  if (argc < 2) fail("usage: faultline-capture IGNORED_PORT PEER_ADDRESS...");
  // A core dump would put packets on disk.
  prctl(PR_SET_DUMPABLE, 0);
  static char output[BLOCK_BYTES];
  setvbuf(stdout, output, _IOFBF, sizeof output);
  watchClock();
  openRing(atoi(argv[1]), argv + 2, argc - 2);
  writeCheckpoint(RECORD_CHECKPOINT);
  for (;;) {
    struct pollfd inputs[] = {{.fd = STDIN_FILENO, .events = POLLIN}, {.fd = packetSocket, .events = POLLIN}};
    // Longer than a batch, so that the timeout only wakes an idle capture.
    require(poll(inputs, 2, BATCH_MS * 3 / 2) >= 0, "wait for packets");
    if (inputs[0].revents != 0) answerRequest();
    writeNextBlock();
    writeCheckpoint(RECORD_CHECKPOINT);
    require(fflush(stdout) == 0 && !ferror(stdout), "write its output");
  }
}
