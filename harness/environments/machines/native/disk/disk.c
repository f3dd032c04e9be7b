#include "disk/disk.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "scheduler/scheduler.h"
#include "support/fail.h"
#include "support/trace.h"

typedef struct {
  off_t offset, length; // of the file before
  size_t size;
  char *bytes;
} ContentChange;

typedef struct {
  u64 inode;
  int descriptor; // of the simulator; -1 while everything is synced
  bool isMapped;
  ContentChange *changes;
  int count;
} File;

typedef enum { CREATED, REMOVED, RENAMED } NameChangeKind;
typedef struct {
  NameChangeKind kind;
  char *path, *target;
  char *kept; // a hidden name of what was removed; NULL: a folder
  mode_t mode;
  u64 inode; // of a file that replaces another one
} NameChange;

struct Disk {
  File **files;
  int fileCount;
  NameChange *names;
  int nameCount;
};

static char root[256];
static unsigned keptFiles;

void setDiskFolder(const char *folder) {
  snprintf(root, sizeof root, "%s", folder);
}

void prepareDisk(Machine *machine) {
  if (machine->disk == NULL) machine->disk = allocate(sizeof *machine->disk);
  noteSync(machine, -1);
}

static File *fileOf(const Disk *disk, u64 inode) {
  for (int i = disk->fileCount - 1; i >= 0; i--)
    if (disk->files[i]->inode == inode) return disk->files[i];
  return NULL;
}

/** `/tmp` and `/dev/shm` are other file systems, whose files may have the same numbers. */
static bool isOnFileSystem(const struct stat *file) {
  struct stat folder;
  return stat(root, &folder) == 0 && file->st_dev == folder.st_dev;
}

static File *findFile(const Machine *machine, int descriptor) {
  struct stat file;
  if (machine->disk == NULL || fstat(descriptor, &file) != 0 || !isOnFileSystem(&file)) return NULL;
  return fileOf(machine->disk, file.st_ino);
}

bool isOwnFile(const Machine *machine, int descriptor) {
  return findFile(machine, descriptor) != NULL;
}

void adoptFile(Machine *machine, int descriptor) {
  struct stat file;
  Disk *disk = machine->disk;
  if (disk == NULL || fstat(descriptor, &file) != 0 || !S_ISREG(file.st_mode)) return;
  if (!isOnFileSystem(&file) || findFile(machine, descriptor) != NULL) return;
  disk->files = grow(disk->files, disk->fileCount, sizeof(File *));
  File *known = allocate(sizeof *known);
  *known = (File){.inode = file.st_ino, .descriptor = -1};
  disk->files[disk->fileCount++] = known;
}

void forgetFormerFile(const Machine *machine, int descriptor) {
  File *former = findFile(machine, descriptor);
  if (former != NULL) former->inode = 0;
}

/** The program's own descriptor may be for writing only, or for appending. */
static void openAgain(File *file, int descriptor) {
  char path[64];
  if (file->descriptor >= 0) return;
  snprintf(path, sizeof path, "/proc/self/fd/%d", descriptor);
  file->descriptor = open(path, O_RDWR | O_CLOEXEC);
  if (file->descriptor < 0) failCall("open a file of a machine");
}

void keepContent(Machine *machine, int descriptor, off_t offset, size_t size) {
  File *file = findFile(machine, descriptor);
  struct stat state;
  if (file == NULL || file->isMapped || fstat(descriptor, &state) != 0) return;
  openAgain(file, descriptor);
  ContentChange change = {.offset = offset, .length = state.st_size};
  if (offset < state.st_size) {
    const size_t rest = (size_t)(state.st_size - offset);
    change.size = size < rest ? size : rest;
    change.bytes = allocate(change.size + 1);
    if (pread(file->descriptor, change.bytes, change.size, offset) != (ssize_t)change.size)
      failCall("read a file of a machine");
  }
  file->changes = grow(file->changes, file->count, sizeof change);
  file->changes[file->count++] = change;
}

static void forgetContent(File *file, int from) {
  for (int i = from; i < file->count; i++) free(file->changes[i].bytes);
  file->count = from;
  if (from > 0) return;
  if (file->descriptor >= 0) close(file->descriptor);
  file->descriptor = -1;
}

void noteMapped(Machine *machine, int descriptor) {
  File *file = findFile(machine, descriptor);
  if (file == NULL) return;
  file->isMapped = true;
  forgetContent(file, 0);
}

bool isOnDisk(const Machine *machine, const char *path) {
  return machine->disk != NULL && strncmp(path, root, strlen(root)) == 0 && path[strlen(root)] == '/';
}

static NameChange *addName(Machine *machine, NameChangeKind kind, const char *path) {
  Disk *disk = machine->disk;
  disk->names = grow(disk->names, disk->nameCount, sizeof *disk->names);
  NameChange *change = &disk->names[disk->nameCount++];
  *change = (NameChange){.kind = kind, .path = strdup(path)};
  return change;
}

void noteCreated(Machine *machine, const char *path) {
  addName(machine, CREATED, path);
}

static void keepFile(NameChange *change, const char *path) {
  struct stat file;
  char kept[300];
  if (lstat(path, &file) != 0) return;
  change->mode = file.st_mode & 07777;
  if (S_ISDIR(file.st_mode)) return;
  snprintf(kept, sizeof kept, "%s/.machines/removed-%u", root, ++keptFiles);
  if (link(path, kept) != 0) failCall("keep a file that a machine removes");
  change->kept = strdup(kept);
}

void keepRemoved(Machine *machine, const char *path) {
  if (access(path, F_OK) == 0) keepFile(addName(machine, REMOVED, path), path);
}

void keepRenamed(Machine *machine, const char *from, const char *to) {
  NameChange *change = addName(machine, RENAMED, from);
  struct stat file;
  change->target = strdup(to);
  keepFile(change, to);
  if (change->kept != NULL && stat(from, &file) == 0) change->inode = file.st_ino;
}

static void forgetName(NameChange *change) {
  if (change->kept != NULL) unlink(change->kept);
  free(change->kept);
  free(change->path);
  free(change->target);
}

void forgetRenamed(Machine *machine) {
  forgetName(&machine->disk->names[--machine->disk->nameCount]);
}

void noteNamesSynced(Disk *disk) {
  if (disk == NULL) return;
  for (int i = 0; i < disk->nameCount; i++) forgetName(&disk->names[i]);
  disk->nameCount = 0;
}

void noteSync(Machine *machine, int descriptor) {
  Disk *disk = machine->disk;
  if (disk == NULL) return;
  File *file = descriptor < 0 ? NULL : findFile(machine, descriptor);
  if (file != NULL) forgetContent(file, 0);
  for (int i = 0; i < disk->fileCount && descriptor < 0; i++) forgetContent(disk->files[i], 0);
  noteNamesSynced(disk);
}

/** A change whose effect is gone already, because something else was removed with it, is no failure. */
static void undoName(const NameChange *change) {
  int result = 0;
  const char *removed = change->kind == RENAMED ? change->target : change->path;
  if (change->kind == CREATED) result = remove(change->path);
  if (change->kind == RENAMED) result = rename(change->target, change->path);
  if (change->kind == REMOVED && change->kept == NULL) result = mkdir(removed, change->mode);
  if (change->kept != NULL) result = link(change->kept, removed);
  trace("lost: %s %s%s",
       change->kind == CREATED   ? "new"
       : change->kind == REMOVED ? "removal of"
                                 : "new name of",
       change->path, result == 0 ? "" : ", gone already");
}

static void undoContent(const File *file, const ContentChange *change) {
  const ssize_t size = pwrite(file->descriptor, change->bytes, change->size, change->offset);
  if (size != (ssize_t)change->size || ftruncate(file->descriptor, change->length) != 0)
    failCall("take back what a machine has not synced");
}

/** ext4 writes a file that replaces another one before it changes the name, because many programs do not sync it. */
static void keepReplacements(const Disk *disk, int survivingNames) {
  for (int i = 0; i < survivingNames; i++) {
    File *file = disk->names[i].inode == 0 ? NULL : fileOf(disk, disk->names[i].inode);
    if (file != NULL) forgetContent(file, 0);
  }
}

void loseUnsynced(Machine *machine) {
  Disk *disk = machine->disk;
  const int survivingNames = (int)(draw(&randomState) % (u64)(disk->nameCount + 1));
  keepReplacements(disk, survivingNames);
  for (int i = 0; i < disk->fileCount; i++) {
    File *file = disk->files[i];
    file->isMapped = false;
    if (file->count == 0) continue;
    const int surviving = (int)(draw(&randomState) % (u64)(file->count + 1));
    trace("%s: file %d keeps %d of %d changes", machine->name, i, surviving, file->count);
    for (int k = file->count - 1; k >= surviving; k--) undoContent(file, &file->changes[k]);
    forgetContent(file, 0);
  }
  for (int i = disk->nameCount - 1; i >= survivingNames; i--) undoName(&disk->names[i]);
  noteNamesSynced(disk);
}
