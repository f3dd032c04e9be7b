// Calls that create, remove or rename directory entries. The kernel executes them; afterwards they are recorded in the
// file times and on the machine's disk.
#ifndef DISK_NAME_CALLS_H
#define DISK_NAME_CALLS_H

#include "cluster/thread.h"

typedef struct {
  int directory;
  u64 path, flags;
} OpenArguments;

/** Decodes the arguments of `open`, `openat`, `openat2` or `creat`. */
OpenArguments openArguments(const Thread *thread);
/** For a call that opens a real file. */
void trackOpen(Thread *thread);

/** `mkdir`, `mknod`, `link`, `symlink` and their `…at` forms. */
void callMakeName(Thread *thread);
void callAddWatch(Thread *thread);
void callRemoveName(Thread *thread);
void callRename(Thread *thread);

#endif
