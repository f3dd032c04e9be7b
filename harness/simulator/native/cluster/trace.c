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
static PER_RUN u64 course = 14695981039346656037ull, contents, calls;
static PER_RUN Checkpoint *checkpoints;
static PER_RUN int checkpointCount;
static PER_RUN u64 nextCheckpoint = SECONDS;

void openTrace(const char *path) {
  static char buffer[1 << 16];
  file = fopen(path, "we");
  if (file == NULL) failCall(path);
  setvbuf(file, buffer, _IOFBF, sizeof buffer);
}

void closeTrace(void) {
  if (file != NULL && fclose(file) != 0) failCall("--trace");
  file = NULL;
}

u64 combineHashes(u64 first, u64 second) {
  const u64 product = (first ^ second) * 0x9e3779b97f4a7c15ull;
  return product ^ product >> 32;
}

static void mix(u64 value) {
  course = combineHashes(course, value);
}

u64 hashOf(const void *bytes, size_t size) {
  const char *from = bytes;
  u64 result = size;
  for (; size >= 8; size -= 8, from += 8) {
    u64 word;
    memcpy(&word, from, 8);
    result = combineHashes(result, word);
  }
  for (; size > 0; size--) result = (result ^ (unsigned char)*from++) * 1099511628211ull;
  return result;
}

static void keepCheckpoint(void) {
  checkpoints = grow(checkpoints, checkpointCount, sizeof *checkpoints);
  checkpoints[checkpointCount++] = (Checkpoint){now() / MILLISECONDS, calls, traceHash()};
  nextCheckpoint = (now() / SECONDS + 1) * SECONDS;
}

/** Most runs write a line for each call, where `fprintf` would cost several percent. */
static void writeNumber(u64 number, int minDigits, char after) {
  char digits[24], *const end = digits + sizeof digits, *start = end;
  *--start = after;
  for (; number > 0 || minDigits > 0; number /= 10, minDigits--) *--start = (char)('0' + number % 10);
  fwrite(start, 1, (size_t)(end - start), file);
}

static void writeTime(void) {
  writeNumber(now() / MILLISECONDS, 1, '.');
  writeNumber(now() % MILLISECONDS, 6, ' ');
}

static void writeTimeAndThread(const Thread *thread) {
  writeTime();
  fputs(thread->process->machine->name, file);
  fputc('/', file);
  writeNumber((u64)thread->process->numberOnMachine, 1, '.');
  writeNumber((u64)thread->number, 1, ' ');
}

static void writeLine(const char *text) {
  fputs(text, file);
  fputc('\n', file);
}

void trace(const char *format, ...) {
  char line[512];
  va_list arguments;
  va_start(arguments, format);
  const int length = vsnprintf(line, sizeof line, format, arguments);
  va_end(arguments);
  mix(now());
  mix(hashOf(line, (size_t)length < sizeof line ? (size_t)length : sizeof line - 1));
  if (file == NULL) return;
  writeTime();
  writeLine(line);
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
  fputs("text ", file);
  writeLine(text);
}

void traceCall(const Thread *thread, int number, const char *name) {
  if (now() >= nextCheckpoint) keepCheckpoint();
  calls++;
  const Process *process = thread->process;
  mix(now());
  mix((u64)process->machine->number << 56 ^ (u64)process->numberOnMachine << 32 ^ (u64)thread->number << 16 ^
      (u64)number);
  if (file == NULL) return;
  writeTimeAndThread(thread);
  writeLine(name);
}

void traceResult(const Thread *thread, long result) {
  mix((u64)result);
  if (file == NULL) return;
  writeTimeAndThread(thread);
  fputs(result < 0 ? "returns -" : "returns ", file);
  writeNumber(result < 0 ? -(u64)result : (u64)result, 1, '\n');
}

void traceContent(const char *node, const char *verb, size_t size, u64 contentHash) {
  contents = combineHashes(combineHashes(contents, size), contentHash);
  if (file == NULL) return;
  writeTime();
  fprintf(file, "%s %s %zu bytes %016llx\n", node, verb, size, (unsigned long long)contentHash);
}

u64 traceHash(void) {
  return combineHashes(course, contents);
}

u64 courseHash(void) {
  return course;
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
