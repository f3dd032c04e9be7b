#include "syscalls/project-files.h"

#include <fcntl.h>
#include <string.h>

#include "cluster/trace.h"
#include "disk/paths.h"
#include "support/fail.h"
#include "support/hash-table.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "support/text.h"

typedef struct {
  Table known;
  char **paths;
  int count;
} Listing;

static const char *project;
static char view[300];
static PER_RUN Listing ofNodes;
static Listing ofController; // it loads the adapter's imports only once for all runs that it serves

void setProject(const char *directory, const char *root) {
  project = directory;
  snprintf(view, sizeof view, "%s/host", root);
}

static bool isInProject(const char *path) {
  return isWithin(path, view) || (project != NULL && isWithin(path, project));
}

// A virtual environment is too slow without its bytecode.
bool isHiddenCache(const Thread *thread, const char *path) {
  return !isOnController(thread) && thread->process->container == NULL && isInProject(path) &&
         strstr(path, "/__pycache__/") != NULL && strstr(path, "/lib/python") == NULL;
}

static Listing *listingOf(const Thread *thread) {
  return isOnController(thread) ? &ofController : &ofNodes;
}

static bool isNew(Listing *listing, const char *path, bool isResolved) {
  bool *isKnown = ensureRecord(&listing->known, hashOf(path, strlen(path)), isResolved, sizeof *isKnown);
  const bool wasKnown = *isKnown;
  *isKnown = true;
  return !wasKnown;
}

void noteInput(const Thread *thread, const char *path) {
  Listing *listing = listingOf(thread);
  if (!isNew(listing, path, true)) return;
  listing->paths = grow(listing->paths, listing->count, sizeof *listing->paths);
  listing->paths[listing->count++] = strdup(path);
}

void noteOpened(const Thread *thread, const char *path) {
  char resolved[PATH_SIZE];
  if (thread->process->container != NULL || !isInProject(path) || !isNew(listingOf(thread), path, false)) return;
  // The view has symbolic links, which are gone after the run.
  CLOSED_AT_END file = openAsProcess(thread, AT_FDCWD, path);
  noteInput(thread, file >= 0 && readPathOf(file, resolved, sizeof resolved) ? resolved : path);
}

void writeOpenedFiles(FILE *file) {
  static char quoted[6 * PATH_SIZE + 3];
  fputc('[', file);
  for (int i = 0; i < ofNodes.count + ofController.count; i++) {
    appendQuoted(&(Text){quoted, sizeof quoted, 0}, i < ofNodes.count ? ofNodes.paths[i] : ofController.paths[i - ofNodes.count]);
    fprintf(file, "%s%s", i == 0 ? "" : ",", quoted);
  }
  fputc(']', file);
}
