// Recognizes the system calls with which a node changes its disk, so that faults can stall them or make them fail.
#ifndef DISK_DISK_CALLS_H
#define DISK_DISK_CALLS_H

#include "cluster/moments.h"
#include "cluster/thread.h"

typedef enum { NO_DISK_CALL, WRITE, SYNC, TRUNCATE, ALLOCATE, CREATE, MAKE_DIRECTORY, RENAME, REMOVE, SUBMIT } DiskCallKind;

/** Call this before a node's call is handled. Returns true if a fault has stalled or answered it. */
bool interceptDiskCall(Thread *thread);
/** How many calls the machine's processes have made that change its disk. */
u64 diskCallCount(const Machine *machine);
/** A moment of this machine, with the state of its disk. After a message, the disk sites begin anew. */
Moment momentOnDisk(MomentKind kind, const Machine *machine);

#endif
