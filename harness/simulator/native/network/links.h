// The simulated network's links: one for each ordered pair of machines, with its active rule.
#ifndef NETWORK_LINKS_H
#define NETWORK_LINKS_H

#include "cluster/machine.h"

typedef struct {
  bool drops, resets;
  u64 delay, jitter;  // nanoseconds
  u64 bytesPerSecond; // 0: no limit
  double lost;        // the share of packets
} Rule;

typedef struct {
  Rule rule;
  Stream stream;
  u64 carried, firstUse, lastUse;
  u64 busyUntil; // with a limit
} Link;

Link *linkBetween(const Machine *from, const Machine *to);
bool isCut(const Machine *from, const Machine *to);
/** The arrival time of a packet sent now. */
u64 arrivalOver(const Machine *from, const Machine *to, size_t bytes);
/** Like `arrivalOver`, but for stream data, which is retransmitted if lost. */
u64 arrivalInStream(const Machine *from, const Machine *to, size_t bytes);
bool isLost(const Machine *from, const Machine *to);
void noteTraffic(const Machine *from, const Machine *to, size_t bytes);
void clearRules(void);
/** Also forgets their traffic, and rewinds their random streams. */
void resetLinks(void);

#endif
