// Disks that are slow, full or failing.
#ifndef DISK_DISK_FAULTS_H
#define DISK_DISK_FAULTS_H

#include "disk/disk-calls.h"
#include "disk/disk.h"

/**
 * Executes `disk-fault NODE KIND AMOUNT`, where an amount of 0 heals the fault. Returns false for an unknown kind.
 *
 * - `slow MS`: syncs take between half of this time and all of it.
 * - `full 1`: writes that need a new block fail with ENOSPC. `full 2`: so do overwrites, as with
 *   copy-on-write. `full 3`: like `full 1` on a file system whose blocks are sectors, so that small appends soon reach the end of one.
 *   Writes to preallocated blocks succeed in all three.
 * - `write-errors N`, `sync-errors N`: the next N writes, or syncs of dirty pages, fail with EIO.
 */
bool setDiskFault(Disk *disk, const char *kind, u64 amount);
/** Answers the call with an error and returns true if a fault makes it fail. It may also shorten a write. */
bool failDiskCall(Thread *thread, DiskCallKind kind);

/** Traces and counts a call that fails with EIO or ENOSPC, and returns its result. */
int noticeFailedCall(const Thread *thread, int error);

#endif
