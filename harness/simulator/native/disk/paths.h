// Resolves a process's paths as it would, and finds out whether they are on its disk.
#ifndef DISK_PATHS_H
#define DISK_PATHS_H

#include <sys/stat.h>

#include "cluster/thread.h"
#include "disk/disk.h"

enum { PATH_SIZE = 4352 };

typedef struct {
  char canonical[PATH_SIZE]; // the simulator's path; only with `isBelowDiskRoot`. Its last component may be a symbolic link
  char viaProc[PATH_SIZE];   // leads the simulator to the same entry, also in the machine's own mounts
  struct stat parent;
  bool isBelowDiskRoot;
  bool isOnDisk; // and the thread has a disk
} Path;

/** The disk that tracks the thread's changes. NULL if they are durable at once, as for the adapter's commands. */
static inline Disk *diskOf(const Thread *thread) {
  return isTool(thread) ? NULL : thread->process->machine->disk;
}

/**
 * `directory` is the descriptor of an `…at` call, or AT_FDCWD. Returns false if the parent directory does not exist.
 */
bool resolvePath(const Thread *thread, int directory, u64 address, Path *path);
/** Joins the name to its directory, and drops empty components and `.`. It follows no link, and keeps `..`. */
bool makeAbsolute(const Thread *thread, int directory, const char *name, char path[PATH_SIZE]);
/** Opens the file that the process would reach, with O_PATH. Returns -1 if there is none. */
int openAsProcess(const Thread *thread, int directory, const char *name);
/** The path that /proc shows for one of the simulator's descriptors. */
bool readPathOf(int descriptor, char *path, size_t size);
/** Like `openAsProcess`, for a name in the process's memory. */
int openPathArgument(const Thread *thread, int directory, u64 address);
/** Rewrites a path that /proc shows for the process to the simulator's. Returns whether it is below the disk root. */
bool toDiskPath(const Thread *thread, char path[PATH_SIZE]);
/** Like `toDiskPath`, for a descriptor that the simulator has borrowed or opened for the process. */
bool findDiskPath(const Thread *thread, int descriptor, char path[PATH_SIZE]);

#endif
