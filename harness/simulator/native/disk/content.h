// A file's unsynced changes, as an undo log.
#ifndef DISK_CONTENT_H
#define DISK_CONTENT_H

#include "disk/disk.h"
#include "disk/inodes.h"
#include "disk/ranges.h"

typedef struct {
  u64 sequence, time;
  Range range;
  off_t sizeBefore, sizeAfter;
  char *oldBytes;   // of the part of `range` below `sizeBefore`
  bool isJournaled; // a truncation or an allocation, which a sync of any part of the file commits
  bool isMapped;    // a store through a mapping
  bool overlapsSync;
} Change;

typedef struct File {
  Disk *disk;
  Inode *inode;
  int descriptor; // the simulator's; -1 while the file is not in the disk's list
  /** A shadow copy, for detecting writes through a mapping, which make no system call; -1 if there is none. */
  int shadow;
  bool isUntracked; // too large to compare, so it loses nothing until the next reboot
  Change *changes;  // the oldest first
  int changeCount;
  struct FailedWriteback *failure; // NULL: the cache has no pages whose writeback failed
  bool mappingHasError;            // see sync-errors.h
  RangeSet allocated, preallocated; // see space.h; the first includes the second
} File;

/** A process of the machine has opened this file for writing. Files that it only inherited (its log) lose nothing. */
File *adoptFile(Disk *disk, const struct stat *status);

/**
 * Call this just before a system call that may change this range or the size. `descriptor` is any descriptor of the
 * file.
 */
void beginChange(File *file, int descriptor, Range range);
/** Call this just afterward. `length` is how much of the range changed, or negative if the call failed. */
void endChange(off_t length, bool overlapsSync);
/** Like `endChange`, for a truncation or an allocation. */
void endJournaledChange(off_t length);

/** Call this before writing to `file->descriptor`. */
void makeWritable(const File *file);

void trackMapping(File *file, int descriptor);
/** Adds the stores through mappings since the last call to the changes. */
void findMappedWrites(File *file, Range range);
void forgetMapping(File *file);

/** Makes the changes up to `sequence` durable within `range`, and the file at least long enough to hold them. */
void syncContent(File *file, u64 sequence, Range range);
void syncContentOlderThan(File *file, u64 time);
/** Takes files without changes or mappings off the disk's list. */
void releaseCleanFiles(Disk *disk);

#endif
