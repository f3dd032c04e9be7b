// The state is stored in the description itself, as its F_SETSIG number, which matters only for O_ASYNC and leases. Copies
// of a descriptor then share it. Keeping a duplicate to identify the description would keep its locks alive.

#include "disk/sync-errors.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>

#include "support/posix.h"
#include "tracing/tracee.h"

enum { HAS_ERROR = 1, IS_MAPPED = 2, FIRST_SIGNAL = 60 };

static int flagsOf(int borrowed) {
  const int signal = fcntl(borrowed, F_GETSIG);
  return signal > FIRST_SIGNAL ? (signal - FIRST_SIGNAL) & (HAS_ERROR | IS_MAPPED) : 0;
}

static void setFlags(int borrowed, int flags) {
  fcntl(borrowed, F_SETSIG, flags == 0 ? 0 : FIRST_SIGNAL + flags);
}

static void markError(int borrowed) {
  setFlags(borrowed, flagsOf(borrowed) | HAS_ERROR);
}

static void clearIfMapped(int borrowed) {
  if ((flagsOf(borrowed) & IS_MAPPED) != 0) setFlags(borrowed, IS_MAPPED);
}

static void visitDescriptors(const Thread *thread, const File *file, void (*visit)(int borrowed)) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/fd", thread->tid);
  DIR *descriptors = opendir(path);
  if (descriptors == NULL) return;
  for (const struct dirent *entry; (entry = readdir(descriptors)) != NULL;) {
    struct stat status;
    if (fstatat(dirfd(descriptors), entry->d_name, &status, 0) != 0) continue;
    if (findInode(status.st_dev, status.st_ino) != file->inode) continue;
    CLOSED_AT_END borrowed = borrowDescriptor(thread, atoi(entry->d_name));
    visit(borrowed);
  }
  closedir(descriptors);
}

/** May visit a description more than once. */
static void forEachDescription(const File *file, void (*visit)(int borrowed)) {
  const Process *previous = NULL;
  for (int i = 0; i < threadCount; i++) {
    const Thread *thread = threads[i];
    if (thread->state >= LEAVING || thread->process == previous || thread->process->machine != file->disk->machine) continue;
    previous = thread->process;
    visitDescriptors(thread, file, visit);
  }
}

void noticeMappedDescription(int borrowed) {
  setFlags(borrowed, flagsOf(borrowed) | IS_MAPPED);
}

void raiseSyncError(File *file) {
  forEachDescription(file, markError);
  file->mappingHasError = true;
}

bool takeSyncError(File *file, int borrowed) {
  if (borrowed == MAPPED_DESCRIPTION) {
    if (!file->mappingHasError) return false;
    file->mappingHasError = false;
    forEachDescription(file, clearIfMapped);
    return true;
  }
  const int flags = flagsOf(borrowed);
  if ((flags & HAS_ERROR) == 0) return false;
  setFlags(borrowed, flags & ~HAS_ERROR);
  if ((flags & IS_MAPPED) != 0) file->mappingHasError = false;
  return true;
}
