#include "support/per-run.h"

#include <string.h>

#include "support/fail.h"

extern char __start_per_run[], __stop_per_run[];
static char *saved;

void savePerRunState(void) {
  saved = allocate((size_t)(__stop_per_run - __start_per_run));
  memcpy(saved, __start_per_run, (size_t)(__stop_per_run - __start_per_run));
}

void restorePerRunState(void) {
  memcpy(__start_per_run, saved, (size_t)(__stop_per_run - __start_per_run));
}
