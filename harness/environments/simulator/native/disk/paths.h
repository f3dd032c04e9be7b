// Resolves a path argument of a system call as the process would.
#ifndef DISK_PATHS_H
#define DISK_PATHS_H

#include <sys/stat.h>

#include "cluster/thread.h"

enum { PATH_SIZE = 4352 };

typedef struct {
  char canonical[PATH_SIZE]; // only with `isBelowDiskRoot`; its last component may be a symbolic link
  char viaProc[PATH_SIZE];   // leads the simulator to the same entry, also in the machine's own mounts
  struct stat parent;
  bool isBelowDiskRoot;
  bool isOnDisk; // and the thread's machine has a disk
} Path;

/**
 * `directory` is the descriptor of an `…at` call, or AT_FDCWD. Returns false if the parent directory does not exist.
 */
bool resolvePath(const Thread *thread, int directory, u64 address, Path *path);

#endif
