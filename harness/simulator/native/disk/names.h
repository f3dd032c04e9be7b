// The unsynced changes to directories. They reach the disk in order, as through a journal.
#ifndef DISK_NAMES_H
#define DISK_NAMES_H

#include "disk/disk.h"
#include "disk/inodes.h"
#include "support/text.h"

typedef enum { CREATED, REMOVED, RENAMED, EXCHANGED } NameChangeKind;

/** A directory entry that a call removes or replaces. */
typedef struct {
  bool exists;
  mode_t mode;
  uid_t owner;
  gid_t group;
  char *hiddenName; // keeps the file alive; NULL: a directory
  Inode *inode;
} SavedEntry;

typedef struct NameChange {
  NameChangeKind kind;
  u64 sequence;
  char *path, *target;
  u64 syncedBy[3]; // the IDs of the entry's inode and its directories
  SavedEntry removed;
} NameChange;

SavedEntry saveEntry(const char *path);
void discardEntry(SavedEntry *entry);

/** Takes over the strings and the saved entry. */
void addNameChange(Disk *disk, NameChange change);
/** Makes the changes up to `sequence` that involve this inode durable, and all before them. */
void syncNames(Disk *disk, u64 sequence, const Inode *inode);
void syncAllNames(Disk *disk, u64 sequence);
/** Undoes a random number of the last changes, and appends a line to `report` for each. */
void loseNames(Disk *disk, Text *report);

#endif
