// Calls that change the content of a file. The kernel executes them; they are recorded in the file times and on the
// machine's disk.
#ifndef DISK_WRITE_CALLS_H
#define DISK_WRITE_CALLS_H

#include <sys/stat.h>

#include "disk/content.h"
#include "cluster/thread.h"

/** `pwrite64`, `pwritev`, `pwritev2` and `copy_file_range`. */
void callWriteAt(Thread *thread);
/** `truncate` and `ftruncate`. */
void callTruncate(Thread *thread);
void callFallocate(Thread *thread);

/** The bytes that a write would change, and their file. Returns NULL unless a disk tracks that file. */
File *findWrittenRange(const Thread *thread, Range *range, off_t *fileSize);
/** Whether a write returns only when it is durable. `writeFlags`: RWF_…. */
bool isSynchronous(int openFlags, u64 writeFlags);
/** Updates the file's times, and returns it if a power loss of the thread's machine can undo the change. */
File *modifyFile(const Thread *thread, const struct stat *status);
/** For any call that writes to a regular file, which the simulator has borrowed. */
void trackWrite(Thread *thread, int borrowed, const struct stat *status);
/** For `mmap` with MAP_SHARED. */
void trackSharedMapping(Thread *thread);

#endif
