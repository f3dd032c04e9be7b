// Calls that make changes durable. They take time, and cover only what was written before they began.
#ifndef DISK_SYNC_CALLS_H
#define DISK_SYNC_CALLS_H

#include "disk/content.h"
#include "cluster/thread.h"

/** `fsync` and `fdatasync`. */
void callSyncFile(Thread *thread);
/** `sync` and `syncfs`. */
void callSyncDisk(Thread *thread);
void callMsync(Thread *thread);

/** Blocks the thread on a sync of the pages that hold `written`, as after a write with O_DSYNC. */
void syncAfterWrite(Thread *thread, Inode *inode, int descriptor, Range written);
/** Blocks the thread for as long as a sync takes, and then restarts its call. */
void waitAsForSync(Thread *thread);
/** Syncs the pages that hold `range` without taking time. */
void syncAtOnce(Inode *inode, Range range);
/** Lets the syncs that a slow disk is delaying finish. */
void hurrySyncs(const Machine *machine);
/** Whether a thread of the machine waits for a sync that includes this file; NULL: for any sync. */
bool isSyncing(const Machine *machine, const Inode *inode);

#endif
