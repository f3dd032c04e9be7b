#include "disk/disk.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/events.h"
#include "disk/content-loss.h"
#include "disk/content.h"
#include "disk/failed-writeback.h"
#include "disk/names.h"
#include "support/fail.h"
#include "support/posix.h"

// Linux's defaults: vm.dirty_writeback_centisecs, which is also ext4's commit interval, and vm.dirty_expire_centisecs.
#define WRITEBACK_INTERVAL (5 * SECONDS)
#define MAX_DIRTY_AGE (30 * SECONDS)
enum { MAX_REPORT = 1 << 18 };

static char root[256];
static dev_t device;

void setDiskRoot(const char *directory) {
  struct stat status;
  char *canonical = realpath(directory, NULL);
  if (canonical == NULL || stat(canonical, &status) != 0) failCall(directory);
  snprintf(root, sizeof root, "%s", canonical);
  device = status.st_dev;
  free(canonical);
}

const char *diskRoot(void) {
  return root;
}

dev_t diskDevice(void) {
  return device;
}

bool isHarnessOutput(const char *path) {
  return strstr(path, "/faultline-assertions-") != NULL || strstr(path, "/faultline-raft-") != NULL;
}

bool isDiskPath(const char *path) {
  if (isHarnessOutput(path)) return false;
  if (strncmp(path, root, strlen(root)) != 0) return false;
  if (startsWith(path + strlen(root), "/.images/tmpfs/")) return false;
  return path[strlen(root)] == '/' && strncmp(path + strlen(root), "/host/", 6) != 0; // the user's own files
}

void prepareDisk(Machine *machine) {
  if (machine->disk == NULL) machine->disk = allocate(sizeof *machine->disk);
  Disk *disk = machine->disk;
  disk->machine = machine;
  findAllMappedWrites(disk);
  syncDisk(disk, disk->lastSequence);
}

void findAllMappedWrites(Disk *disk) {
  for (int i = 0; i < disk->fileCount; i++) findMappedWrites(disk->files[i], WHOLE_FILE);
}

void countFailedCall(Disk *disk) {
  DiskFaults *faults = &disk->faults;
  struct stat log;
  if (faults->failedCalls++ == 0 && faults->logPath != NULL && stat(faults->logPath, &log) == 0)
    faults->logSizeAtFirstError = log.st_size;
}

static void writeBack(void *subject, u64 detail) {
  Disk *disk = subject;
  (void)detail;
  syncAllNames(disk, disk->lastSequence);
  for (int i = 0; i < disk->fileCount; i++) {
    findMappedWrites(disk->files[i], WHOLE_FILE);
    if (now() >= MAX_DIRTY_AGE) syncContentOlderThan(disk->files[i], now() - MAX_DIRTY_AGE);
  }
  releaseCleanFiles(disk);
  disk->isWritebackScheduled = disk->fileCount > 0;
  if (disk->isWritebackScheduled) scheduleEvent(now() + WRITEBACK_INTERVAL, writeBack, disk, 0);
}

u64 nextSequence(Disk *disk) {
  if (!disk->isWritebackScheduled) scheduleEvent(now() + WRITEBACK_INTERVAL, writeBack, disk, 0);
  disk->isWritebackScheduled = true;
  return ++disk->lastSequence;
}

void syncDisk(Disk *disk, u64 sequence) {
  for (int i = 0; i < disk->fileCount; i++) syncContent(disk->files[i], sequence, WHOLE_FILE);
  releaseCleanFiles(disk);
  syncAllNames(disk, sequence);
}

bool hasUnsyncedChanges(const Disk *disk) {
  for (int i = 0; i < disk->fileCount; i++)
    if (disk->files[i]->changeCount > 0) return true;
  return disk->nameCount > 0;
}

u64 drawForDisk(const Disk *disk) {
  return drawFrom(&disk->machine->diskStream);
}

// Losing everything is the most common outcome on a real machine.
int drawSurvivors(const Disk *disk, int count) {
  if (disk->losesAll) return 0;
  return drawForDisk(disk) % 3 == 0 ? 0 : (int)(drawForDisk(disk) % (u64)(count + 1));
}

void loseUnsynced(Disk *disk) {
  static char buffer[MAX_REPORT];
  Text report = {buffer, sizeof buffer, 0};
  buffer[0] = 0;
  evictFailedPages(disk);
  for (int i = 0; i < disk->fileCount; i++) {
    File *file = disk->files[i];
    findMappedWrites(file, WHOLE_FILE);
    forgetMapping(file);
    loseContent(file, &report);
  }
  loseNames(disk, &report);
  syncDisk(disk, disk->lastSequence);
  disk->losesAll = false;
  free(disk->losses);
  disk->losses = strdup(buffer);
}
