#include "support/fail.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

_Noreturn void fail(const char *format, ...) {
  char line[1024];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(line, sizeof line, format, arguments);
  va_end(arguments);
  fprintf(stderr, "faultline-simulator: %s\n", line);
  exit(SIMULATOR_FAILED);
}

_Noreturn void failCall(const char *what) {
  fail("%s: %s", what, strerror(errno));
}

void *allocate(size_t size) {
  void *memory = calloc(1, size);
  if (memory == NULL) fail("out of memory");
  return memory;
}

void *grow(void *array, int count, size_t elementSize) {
  const int isFull = count == 0 || (count >= 16 && (count & (count - 1)) == 0);
  if (!isFull) return array;
  void *larger = realloc(array, (count < 16 ? 16 : (size_t)count * 2) * elementSize);
  if (larger == NULL) fail("out of memory");
  return larger;
}
