#include "disk/inodes.h"

#include "support/hash-table.h"
#include "support/per-run.h"

static PER_RUN Table inodes;
static PER_RUN u64 lastId;

Inode *findInode(dev_t device, u64 number) {
  return findRecord(&inodes, device, number);
}

Inode *inodeFor(const struct stat *status) {
  Inode *inode = ensureRecord(&inodes, status->st_dev, status->st_ino, sizeof *inode);
  if (inode->id == 0) inode->id = ++lastId;
  return inode;
}

// Outside of namespaces, a new file may have the inode number of a removed one.
void markCreated(const Machine *machine, const struct stat *status) {
  Inode *inode = ensureRecord(&inodes, status->st_dev, status->st_ino, sizeof *inode);
  const u64 time = readClock(machine->clock, CLOCK_REALTIME);
  *inode = (Inode){.id = ++lastId, .createdAt = time, .accessedAt = time, .modifiedAt = time, .changedAt = time};
}

void markModified(const Machine *machine, Inode *inode) {
  inode->modifiedAt = inode->changedAt = readClock(machine->clock, CLOCK_REALTIME);
}

void markChanged(const Machine *machine, Inode *inode) {
  inode->changedAt = readClock(machine->clock, CLOCK_REALTIME);
}
