#include "cluster/streams.h"

#include "cluster/clock.h"

static u64 key;

static u64 scramble(u64 value) {
  return draw(&value);
}

void setSeed(u64 seed) {
  key = scramble(seed);
}

Stream streamOf(StreamKind kind, u64 first, u64 second) {
  return (Stream){scramble(scramble(scramble(kind) ^ first) ^ second)};
}

Stream streamOfMoment(StreamKind kind, MomentCounter *counter) {
  if (counter->millisecond != now() / MILLISECONDS) *counter = (MomentCounter){now() / MILLISECONDS, 0};
  return streamOf(kind, ~counter->millisecond, counter->count++);
}

u64 drawFrom(Stream *stream) {
  return scramble(draw(&stream->position) ^ key);
}

void drawBytes(Stream *stream, unsigned char *to, size_t size) {
  for (size_t i = 0; i < size; i++) to[i] = (unsigned char)drawFrom(stream);
}
