// The random streams of a run. Each node, link and disk has its own, so that an extra draw in one does not shift the others.
#ifndef CLUSTER_STREAMS_H
#define CLUSTER_STREAMS_H

#include "support/random.h"

typedef enum {
  ENTROPY,    // random bytes that processes read
  SCHEDULING, // which of a node's threads runs
  PAUSES,
  REBOOTS,
  LATENCY,
  DISK,
  COMMANDS, // random numbers that the controller asks for
  SLOW_ACTIVITIES,
  RARE_CODE,
} StreamKind;

/** A position in a stream. The numbers at that position depend on the current seed. */
typedef struct {
  u64 position;
} Stream;

/** Counts the streams that `streamOfMoment` has made in one millisecond. */
typedef struct {
  u64 millisecond, count;
} MomentCounter;

/** Changes all later draws, in every stream. */
void setSeed(u64 seed);
/** The start of the stream that these numbers identify, such as the two machines of a link. */
Stream streamOf(StreamKind kind, u64 first, u64 second);
/** A stream that depends on the current time, and not on how many were made before it. */
Stream streamOfMoment(StreamKind kind, MomentCounter *counter);
u64 drawFrom(Stream *stream);
void drawBytes(Stream *stream, unsigned char *to, size_t size);

#endif
