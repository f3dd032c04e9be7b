#include "tracing/binaries.h"

#include <string.h>

#include "support/fail.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "support/text.h"
#include "tracing/tracee.h"

enum { MAX_PATH = 4096 };

static PER_RUN char **paths;
static PER_RUN int pathCount;

void noteBinary(const Thread *thread, const char *link) {
  char path[MAX_PATH];
  if (isOnController(thread) || !readLink(link, path, sizeof path)) return;
  for (int i = 0; i < pathCount; i++)
    if (strcmp(paths[i], path) == 0) return;
  paths = grow(paths, pathCount, sizeof *paths);
  paths[pathCount++] = strdup(path);
}

void writeBinaries(FILE *file) {
  static char quoted[6 * MAX_PATH + 3];
  fputc('[', file);
  for (int i = 0; i < pathCount; i++) {
    appendQuoted(&(Text){quoted, sizeof quoted, 0}, paths[i]);
    fprintf(file, "%s%s", i == 0 ? "" : ",", quoted);
  }
  fputc(']', file);
}
