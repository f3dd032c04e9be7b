// A machine's disk. The real files always hold what processes should see, and the disk keeps what is needed to undo
// changes that are not yet durable. See ../../README.md#power-loss for the rules.
#ifndef DISK_DISK_H
#define DISK_DISK_H

#include <sys/stat.h>

#include "cluster/machine.h"

typedef enum { HAS_SPACE, NO_NEW_BLOCKS, NO_WRITES, NO_NEW_SECTORS } Space;

/** See disk-faults.h. */
typedef struct {
  u64 maxSyncTime; // 0: the disk is not slow
  Space space;
  u64 writeErrors, syncErrors; // still to come
  u64 slowSyncs, failedCalls;  // so far
  char *logPath;               // the node's output; NULL: unknown
  off_t logSizeAtFirstError;
} DiskFaults;

typedef struct Disk {
  Machine *machine;
  struct File **files; // those that have unsynced changes or a writable mapping
  int fileCount;
  struct NameChange *names; // unsynced, the oldest first
  int nameCount;
  u64 lastSequence; // numbers the changes of content and of names
  bool isWritebackScheduled;
  bool losesAll; // the next power loss discards every unsynced change
  char *losses; // what the last power loss discarded, one JSON object per line
  DiskFaults faults;
  u64 lastSyncAt, lastAllocationAt;
  struct FailedWriteback *failures;
  struct SparedFile *spared; // see opened-files.h
} Disk;

/** Only files below this directory belong to disks. */
void setDiskRoot(const char *directory);
const char *diskRoot(void);
dev_t diskDevice(void);
/** Assertions and Raft's messages are output, like a log, and survive a power loss. */
bool isHarnessOutput(const char *path);
/** `path` is canonical. */
bool isDiskPath(const char *path);

/** Makes all earlier changes durable. Later ones are tracked until they are synced. */
void prepareDisk(Machine *machine);
/** Finds all stores through mappings so far. */
void findAllMappedWrites(Disk *disk);
/** Counts a call that a fault has made fail or cut short. */
void countFailedCall(Disk *disk);
/** Numbers a new change, and makes sure that it is written back in time. */
u64 nextSequence(Disk *disk);
/** Makes all changes up to this one durable. */
void syncDisk(Disk *disk, u64 sequence);
bool hasUnsyncedChanges(const Disk *disk);

/** A number from the disk's random stream. */
u64 drawForDisk(const Disk *disk);
/** How many of these changes, which reach the disk in order, were written before a power loss. */
int drawSurvivors(const Disk *disk, int count);
/** Undoes a random part of the unsynced changes. The machine's processes must have exited. */
void loseUnsynced(Disk *disk);

#endif
