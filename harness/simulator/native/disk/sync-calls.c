#include "disk/sync-calls.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "blocking/parking.h"
#include "cluster/triggers.h"
#include "disk/disk-calls.h"
#include "disk/disk-faults.h"
#include "disk/failed-writeback.h"
#include "disk/names.h"
#include "disk/paths.h"
#include "disk/space.h"
#include "disk/sync-errors.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

#define MIN_SYNC_TIME MILLISECONDS
#define MORE_SYNC_TIME (2 * MILLISECONDS)
enum { MAX_TARGETS = 4 };

typedef struct Sync {
  u64 sequence; // the last change that it covers
  int descriptor; // the process's, or MAPPED_DESCRIPTION
  bool isWholeDisk;
  int targetCount;
  struct {
    Inode *inode;
    Range range;
  } targets[MAX_TARGETS];
} Sync;

static void addTarget(Sync *sync, Inode *inode, Range range) {
  if (sync->targetCount == MAX_TARGETS) {
    sync->isWholeDisk = true;
    return;
  }
  sync->targets[sync->targetCount].inode = inode;
  sync->targets[sync->targetCount++].range = range;
}

static void startSync(Disk *disk, Sync *sync) {
  if (sync->isWholeDisk) findAllMappedWrites(disk);
  for (int i = 0; i < sync->targetCount; i++)
    if (sync->targets[i].inode->file != NULL) findMappedWrites(sync->targets[i].inode->file, sync->targets[i].range);
  sync->sequence = disk->lastSequence;
}

static void completeSync(Disk *disk, const Sync *sync) {
  if (sync->isWholeDisk) syncDisk(disk, sync->sequence);
  for (int i = 0; i < sync->targetCount; i++) {
    const Inode *inode = sync->targets[i].inode;
    if (inode->file != NULL) syncContent(inode->file, sync->sequence, sync->targets[i].range);
    syncNames(disk, sync->sequence, inode);
  }
}

/** Returns the error with which the sync fails, or 0. */
static int findSyncError(const Thread *thread, const Disk *disk) {
  const Sync *sync = thread->sync;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, sync->descriptor);
  int error = 0;
  for (int i = 0; i < sync->targetCount; i++) {
    File *file = sync->targets[i].inode->file;
    if (file == NULL || file->disk != disk) continue;
    if (lacksSpaceForMappedWrites(file, sync->targets[i].range)) return ENOSPC;
    failWriteback(thread, file, sync->sequence, sync->targets[i].range);
    // Another thread may have closed the descriptor meanwhile.
    if (takeSyncError(file, borrowed < 0 ? MAPPED_DESCRIPTION : borrowed)) error = EIO;
  }
  return error;
}

/** Unless the sync fails, the kernel still executes the call, and so checks its arguments. */
static void finishSync(Thread *thread) {
  Disk *disk = thread->process->machine->disk;
  const int error = diskOf(thread) == NULL ? 0 : findSyncError(thread, disk);
  if (error != 0) answerCall(thread, noticeFailedCall(thread, error));
  // Pages that found no space stay dirty.
  if (disk != NULL && error != ENOSPC) completeSync(disk, thread->sync);
  thread->state = RUNNABLE;
  noteMoment(momentOnDisk(SYNC_ENDS, thread->process->machine));
}

static bool isInSync(const Thread *thread, const Machine *machine) {
  return thread->state == ON_DISK && thread->atDeadline == finishSync && thread->process->machine == machine;
}

/** `reachesDisk`: the sync covers files on the thread's disk, so a slow disk delays it. */
static u64 drawSyncTime(const Thread *thread, bool reachesDisk) {
  const u64 drawn = drawFrom(&thread->process->machine->diskStream);
  Disk *disk = reachesDisk ? diskOf(thread) : NULL;
  if (disk != NULL) disk->lastSyncAt = now();
  const u64 max = disk == NULL ? 0 : disk->faults.maxSyncTime;
  if (max == 0) return MIN_SYNC_TIME + drawn % MORE_SYNC_TIME;
  disk->faults.slowSyncs++;
  return max - drawn % (max / 2);
}

static void repeatAfterSync(Thread *thread) {
  wakeToRepeat(thread);
}

void waitAsForSync(Thread *thread) {
  park(thread, ON_DISK, now() + drawSyncTime(thread, true), repeatAfterSync);
}

void hurrySyncs(const Machine *machine) {
  const u64 soon = now() + MIN_SYNC_TIME;
  for (int i = 0; i < threadCount; i++) {
    Thread *thread = threads[i];
    if (thread->state != ON_DISK || thread->process->machine != machine || thread->deadline <= soon) continue;
    if (thread->atDeadline != finishSync && thread->atDeadline != repeatAfterSync) continue;
    thread->deadline = soon;
    expectDeadline(thread, soon);
  }
}

static void waitForSync(Thread *thread, Sync sync) {
  Machine *machine = thread->process->machine;
  if (isControllerMachine(machine)) return; // its file access takes no time
  if (machine->disk != NULL) startSync(machine->disk, &sync);
  if (thread->sync == NULL) thread->sync = allocate(sizeof sync);
  *thread->sync = sync;
  noticeEvent(machine, SYNCS);
  noteMoment(momentOnDisk(SYNC_BEGINS, machine));
  park(thread, ON_DISK, now() + drawSyncTime(thread, sync.isWholeDisk || sync.targetCount > 0), finishSync);
}

/** The kernel writes back whole pages. */
static Sync syncOf(Inode *inode, int descriptor, Range range) {
  return (Sync){.descriptor = descriptor, .targetCount = 1, .targets = {{inode, blocksAround(range)}}};
}

void callSyncFile(Thread *thread) {
  ARGUMENTS(thread, descriptor);
  struct stat status;
  char path[PATH_SIZE];
  CLOSED_AT_END file = thread->process->machine->disk == NULL ? -1 : borrowDescriptor(thread, (int)args.descriptor);
  const bool isOnDisk =
      file >= 0 && fstat(file, &status) == 0 && (inodeFor(&status)->file != NULL || findDiskPath(thread, file, path));
  waitForSync(thread, isOnDisk ? syncOf(inodeFor(&status), (int)args.descriptor, WHOLE_FILE) : (Sync){0});
}

void callSyncDisk(Thread *thread) {
  waitForSync(thread, (Sync){.isWholeDisk = true});
}

/** Adds the parts of files that are mapped at these addresses. */
static void addMappedTargets(const Thread *thread, Sync *sync, u64 from, u64 to) {
  char line[2 * PATH_SIZE], permissions[8];
  snprintf(line, sizeof line, "/proc/%d/maps", thread->tid);
  FILE *maps = fopen(line, "re");
  if (maps == NULL) return;
  unsigned long start, end, offset, number;
  for (int pathAt; fgets(line, PATH_SIZE, maps) != NULL;) {
    if (sscanf(line, "%lx-%lx %7s %lx %*s %lu %n", &start, &end, permissions, &offset, &number, &pathAt) != 5) continue;
    if (start >= to) break;
    char *path = line + pathAt;
    struct stat status;
    path[strcspn(path, "\n")] = 0;
    if (end <= from || permissions[3] != 's' || !toDiskPath(thread, path)) continue;
    Inode *inode = stat(path, &status) == 0 ? inodeFor(&status) : findInode(diskDevice(), number);
    const Range range = {(off_t)(offset + (from > start ? from - start : 0)),
                         (off_t)(offset + (to < end ? to : end) - start)};
    if (inode == NULL)
      sync->isWholeDisk = true; // a removed file, for which an overlay shows another inode number
    else
      addTarget(sync, inode, range);
  }
  fclose(maps);
}

void callMsync(Thread *thread) {
  ARGUMENTS(thread, address, size, flags);
  Sync sync = {.descriptor = MAPPED_DESCRIPTION};
  const u64 page = (u64)getpagesize();
  addMappedTargets(thread, &sync, args.address, args.address + (args.size + page - 1) / page * page);
  for (int i = 0; i < sync.targetCount; i++) markModified(thread->process->machine, sync.targets[i].inode);
  if ((args.flags & MS_SYNC) != 0) waitForSync(thread, sync);
}

void syncAfterWrite(Thread *thread, Inode *inode, int descriptor, Range written) {
  waitForSync(thread, syncOf(inode, descriptor, written));
}

void syncAtOnce(Inode *inode, Range range) {
  Sync sync = syncOf(inode, MAPPED_DESCRIPTION, range);
  startSync(inode->file->disk, &sync);
  completeSync(inode->file->disk, &sync);
}

static bool includes(const Sync *sync, const Inode *inode) {
  for (int i = 0; i < sync->targetCount; i++)
    if (sync->targets[i].inode == inode) return true;
  return inode == NULL || sync->isWholeDisk;
}

bool isSyncing(const Machine *machine, const Inode *inode) {
  for (int i = 0; i < threadCount; i++)
    if (isInSync(threads[i], machine) && includes(threads[i]->sync, inode)) return true;
  return false;
}
