// What the simulator knows about a file or directory that was used in this run.
#ifndef DISK_INODES_H
#define DISK_INODES_H

#include <sys/stat.h>

#include "cluster/machine.h"

typedef struct {
  u64 id; // unlike an inode number, never reused
  /** Wall clock readings of the machine that made the change; 0: not in this run. */
  u64 createdAt, accessedAt, modifiedAt, changedAt;
  u64 writtenAt; // the virtual time of its last write
  bool isSpared; // a node writes it outside its disk
  bool isMapped; // shared and writable
  bool isWatched; // by inotify
  int hiddenLinks;   // names under which the simulator keeps the file while its removal is unsynced
  struct File *file; // NULL: a power loss does not affect its content
} Inode;

/** NULL: it was not used in this run. */
Inode *findInode(dev_t device, u64 number);
Inode *inodeFor(const struct stat *status);

void markCreated(const Machine *machine, const struct stat *status);
/** Its content has changed: updates mtime and ctime. */
void markModified(const Machine *machine, Inode *inode);
/** Only its metadata has changed: updates ctime. */
void markChanged(const Machine *machine, Inode *inode);

#endif
