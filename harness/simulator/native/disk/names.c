#include "disk/names.h"

#include <fcntl.h>
#include <limits.h>
#include <linux/fs.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "cluster/trace.h"
#include "sandbox/image-mounts.h"
#include "support/fail.h"

SavedEntry saveEntry(const char *path) {
  static unsigned savedCount;
  struct stat status;
  char hiddenName[PATH_MAX];
  if (lstat(path, &status) != 0) return (SavedEntry){0};
  SavedEntry entry = {.exists = true, .mode = status.st_mode & 07777, .owner = status.st_uid, .group = status.st_gid};
  if (!S_ISDIR(status.st_mode)) {
    const char *hidden = hiddenDirectoryFor(path);
    snprintf(hiddenName, sizeof hiddenName, "%s%s/removed-%u", hidden == NULL ? diskRoot() : hidden,
             hidden == NULL ? "/.machines" : "", ++savedCount);
    // The link makes an overlay copy the file up, which may change its inode number.
    if (link(path, hiddenName) != 0 || lstat(path, &status) != 0) failCall("keep a file that a node removes");
    entry.hiddenName = strdup(hiddenName);
  }
  entry.inode = inodeFor(&status);
  entry.inode->hiddenLinks += entry.hiddenName != NULL;
  return entry;
}

void discardEntry(SavedEntry *entry) {
  if (entry->hiddenName != NULL) {
    unlink(entry->hiddenName);
    free(entry->hiddenName);
    entry->inode->hiddenLinks--;
  }
  *entry = (SavedEntry){0};
}

void addNameChange(Disk *disk, NameChange change) {
  change.sequence = nextSequence(disk);
  disk->names = grow(disk->names, disk->nameCount, sizeof change);
  disk->names[disk->nameCount++] = change;
}

void syncAllNames(Disk *disk, u64 sequence) {
  int count = 0;
  for (; count < disk->nameCount && disk->names[count].sequence <= sequence; count++) {
    discardEntry(&disk->names[count].removed);
    free(disk->names[count].path);
    free(disk->names[count].target);
  }
  disk->nameCount -= count;
  if (count > 0) memmove(disk->names, disk->names + count, (size_t)disk->nameCount * sizeof *disk->names);
}

void syncNames(Disk *disk, u64 sequence, const Inode *inode) {
  for (int i = disk->nameCount - 1; i >= 0; i--) {
    const NameChange *change = &disk->names[i];
    const u64 *ids = change->syncedBy;
    if (change->sequence > sequence || (ids[0] != inode->id && ids[1] != inode->id && ids[2] != inode->id)) continue;
    syncAllNames(disk, change->sequence);
    return;
  }
}

static int restoreEntry(const SavedEntry *entry, const char *path) {
  if (!entry->exists) return 0;
  if (entry->hiddenName != NULL) return link(entry->hiddenName, path);
  return mkdir(path, 0) != 0 || chmod(path, entry->mode) != 0 ? -1 : chown(path, entry->owner, entry->group);
}

/** Returns false if something untracked, such as a socket or the controller, has since changed these names. */
static bool undo(const NameChange *change) {
  switch (change->kind) {
    case CREATED: return remove(change->path) == 0;
    case REMOVED: return restoreEntry(&change->removed, change->path) == 0;
    case RENAMED:
      return rename(change->target, change->path) == 0 && restoreEntry(&change->removed, change->target) == 0;
    default: return syscall(SYS_renameat2, AT_FDCWD, change->path, AT_FDCWD, change->target, RENAME_EXCHANGE) == 0;
  }
}

void loseNames(Disk *disk, Text *report) {
  static const char *const kinds[] = {"creation", "removal", "rename", "exchange"};
  if (disk->nameCount == 0) return;
  const int survivors = drawSurvivors(disk, disk->nameCount);
  for (int i = disk->nameCount - 1; i >= survivors; i--) {
    const NameChange *change = &disk->names[i];
    if (!undo(change)) continue;
    trace("%s: the %s of a name is lost", disk->machine->name, kinds[change->kind]);
    appendText(report, "{\"kind\":\"%s\",\"path\":", kinds[change->kind]);
    appendQuoted(report, change->path);
    if (change->target != NULL) {
      appendText(report, ",\"target\":");
      appendQuoted(report, change->target);
    }
    appendText(report, "}\n");
  }
}
