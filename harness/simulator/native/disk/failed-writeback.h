// Models a sync that fails with EIO. Linux marks the pages clean although they were not written, so reads still return
// the new data and the next sync succeeds. The old data comes back when the pages leave the cache. See Rebello et al.,
// "Can Applications Recover from fsync Failures?", USENIX ATC 2020.
#ifndef DISK_FAILED_WRITEBACK_H
#define DISK_FAILED_WRITEBACK_H

#include "disk/content.h"
#include "cluster/thread.h"

/**
 * Call this just before a sync makes the changes up to `sequence` within `range` durable. If a fault makes their
 * writeback fail, the file's open descriptions get an error to report; see sync-errors.h.
 */
void failWriteback(const Thread *thread, File *file, u64 sequence, Range range);
/** A page that is changed again becomes dirty, and its next writeback includes the data that had failed. */
void noteRewrite(File *file, const Change *change);
/** Drops the pages whose writeback failed from the cache. */
void evictFailedPages(Disk *disk);
/** Evicts them once a process that got the error has exited, so that a store that stops recovers from the disk's data. */
void evictAfterExit(Disk *disk);

#endif
