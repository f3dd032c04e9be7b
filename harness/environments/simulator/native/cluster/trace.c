#include "cluster/trace.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "cluster/clock.h"
#include "cluster/thread.h"
#include "support/fail.h"
#include "support/per-run.h"

typedef struct {
  u64 milliseconds, calls, hash;
} Checkpoint;

static FILE *file;
static PER_RUN u64 hash = 14695981039346656037ull, calls;
static PER_RUN Checkpoint *checkpoints;
static PER_RUN int checkpointCount;
static PER_RUN u64 nextCheckpoint = SECONDS;

void openTrace(const char *path) {
  file = fopen(path, "we");
  if (file == NULL) failCall(path);
}

void closeTrace(void) {
  if (file != NULL && fclose(file) != 0) failCall("--trace");
  file = NULL;
}

static void mix(u64 value) {
  hash = (hash ^ value) * 0x9e3779b97f4a7c15ull;
  hash ^= hash >> 32;
}

u64 hashOf(const void *bytes, size_t size) {
  const char *from = bytes;
  u64 result = size;
  for (; size >= 8; size -= 8, from += 8) {
    u64 word;
    memcpy(&word, from, 8);
    result = (result ^ word) * 0x9e3779b97f4a7c15ull;
    result ^= result >> 32;
  }
  for (; size > 0; size--) result = (result ^ (unsigned char)*from++) * 1099511628211ull;
  return result;
}

static void keepCheckpoint(void) {
  checkpoints = grow(checkpoints, checkpointCount, sizeof *checkpoints);
  checkpoints[checkpointCount++] = (Checkpoint){now() / MILLISECONDS, calls, hash};
  nextCheckpoint = (now() / SECONDS + 1) * SECONDS;
}

static void writeTime(void) {
  fprintf(file, "%llu.%06llu ", (unsigned long long)(now() / MILLISECONDS), (unsigned long long)(now() % MILLISECONDS));
}

void trace(const char *format, ...) {
  char line[512];
  va_list arguments;
  va_start(arguments, format);
  const int length = vsnprintf(line, sizeof line, format, arguments);
  va_end(arguments);
  mix(hashOf(line, (size_t)length < sizeof line ? (size_t)length : sizeof line - 1));
  if (file == NULL) return;
  writeTime();
  fprintf(file, "%s\n", line);
}

void traceProcess(const Process *process, const char *format, ...) {
  char event[400];
  va_list arguments;
  if (isControllerMachine(process->machine)) return;
  va_start(arguments, format);
  vsnprintf(event, sizeof event, format, arguments);
  va_end(arguments);
  trace("%s: process %d %s", process->machine->name, process->numberOnMachine, event);
}

void traceText(const char *bytes, size_t size) {
  enum { SHOWN = 1000 };
  char text[2 * SHOWN + 1];
  size_t length = 0, odd = 0;
  if (file == NULL) return;
  for (size_t i = 0; i < size && i < SHOWN; i++) {
    if (bytes[i] == '\n') {
      text[length++] = '\\';
      text[length++] = 'n';
    } else if (bytes[i] != '\r') {
      const bool isShown = bytes[i] >= ' ' && bytes[i] <= '~';
      text[length++] = isShown ? bytes[i] : ' ';
      odd += !isShown;
    }
  }
  if (length == 0 || odd > length / 8) return;
  text[length] = 0;
  writeTime();
  fprintf(file, "text %s\n", text);
}

void traceCall(const Thread *thread, int number, const char *name) {
  if (now() >= nextCheckpoint) keepCheckpoint();
  calls++;
  const Process *process = thread->process;
  mix(now());
  mix((u64)process->machine->number << 56 ^ (u64)process->numberOnMachine << 32 ^ (u64)thread->number << 16 ^
      (u64)number);
  if (file == NULL) return;
  writeTime();
  fprintf(file, "%s/%d.%d %s\n", process->machine->name, process->numberOnMachine, thread->number, name);
}

u64 traceHash(void) {
  return hash;
}

void writeCheckpoints(void *to) {
  fputc('[', to);
  for (int i = 0; i < checkpointCount; i++) {
    const Checkpoint *c = &checkpoints[i];
    fprintf(to, "%s{\"ms\":%llu,\"calls\":%llu,\"hash\":\"%016llx\"}", i == 0 ? "" : ",",
            (unsigned long long)c->milliseconds, (unsigned long long)c->calls, (unsigned long long)c->hash);
  }
  fputc(']', to);
}
