// Calls that change the content of a file. The kernel executes them; they are recorded in the file times and on the
// machine's disk.
#ifndef DISK_WRITE_CALLS_H
#define DISK_WRITE_CALLS_H

#include <linux/aio_abi.h>
#include <sys/stat.h>

#include "disk/content.h"
#include "cluster/thread.h"

/** `pwrite64`, `pwritev`, `pwritev2` and `copy_file_range`. */
void callWriteAt(Thread *thread);
/** `truncate` and `ftruncate`. */
void callTruncate(Thread *thread);
void callFallocate(Thread *thread);

/** The bytes that a write would change. Returns false unless it writes to a file that the node's disk tracks. */
bool findWrittenRange(const Thread *thread, Range *range, off_t *fileSize);
/** For any call that writes to a regular file, which the simulator has borrowed. */
void trackWrite(Thread *thread, int borrowed, const struct stat *status);
/** Right before the kernel executes a request of `io_submit`. */
void trackSubmittedWrite(const Thread *thread, const struct iocb *request);
/** For `mmap` with MAP_SHARED. */
void trackSharedMapping(Thread *thread);

#endif
