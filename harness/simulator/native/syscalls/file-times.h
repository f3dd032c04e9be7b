// The times that processes see on files. Real time must not show in them.
#ifndef SYSCALLS_FILE_TIMES_H
#define SYSCALLS_FILE_TIMES_H

#include <time.h>

#include "cluster/thread.h"
#include "disk/inodes.h"

typedef struct {
  struct timespec created, accessed, modified, changed;
} FileTimes;

/** Called before the first process starts. */
void noteRealStart(void);
/** For the file that the thread's `stat` or `statx` is about. `modified` is its real mtime. */
FileTimes timesOf(const Thread *thread, const Inode *inode, mode_t mode, struct timespec modified);

#endif
