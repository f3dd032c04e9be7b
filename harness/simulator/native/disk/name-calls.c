#include "disk/name-calls.h"

#include <fcntl.h>
#include <linux/fs.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "disk/content.h"
#include "disk/names.h"
#include "disk/opened-files.h"
#include "disk/paths.h"
#include "disk/space.h"
#include "support/posix.h"
#include "tracing/tracee.h"

/** From `begin…` to `finish…` of one call; no other thread runs in between. */
static struct {
  Path path, target;
  SavedEntry removed;
  struct stat unlinked; // its link count is 0 if there is no such file
  bool isNew;
} pending;

/** Resolves the path at this argument index, which follows its directory. */
static bool resolveArgument(const Thread *thread, int index, Path *path) {
  const Arguments arguments = argumentsOf(thread);
  return resolvePath(thread, (int)arguments.at[index - 1], arguments.at[index], path);
}

/** Returns the directory's ID. */
static u64 modifyParent(const Thread *thread, const Path *path) {
  Inode *parent = inodeFor(&path->parent);
  markModified(thread->process->machine, parent);
  return parent->id;
}

static void recordCreation(const Thread *thread, const Path *path, bool isNewInode) {
  const Machine *machine = thread->process->machine;
  struct stat status;
  if (lstat(path->viaProc, &status) != 0) return;
  if (isNewInode) markCreated(machine, &status);
  markChanged(machine, inodeFor(&status));
  NameChange change = {.kind = CREATED, .syncedBy = {inodeFor(&status)->id, modifyParent(thread, path)}};
  if (!path->isOnDisk) return;
  change.path = strdup(path->canonical);
  addNameChange(machine->disk, change);
}

static void finishMakeName(Thread *thread, long result) {
  const long call = callNumber(thread);
  const int index = call == SYS_symlinkat ? 2 : call == SYS_linkat ? 3 : 1;
  if (result == 0 && resolveArgument(thread, index, &pending.path))
    recordCreation(thread, &pending.path, call != SYS_linkat);
}

void callMakeName(Thread *thread) {
  finishCall(thread, finishMakeName);
}

static SavedEntry takeRemoved(void) {
  const SavedEntry removed = pending.removed;
  pending.removed = (SavedEntry){0};
  return removed;
}

/** The kernel reports the end of a watched file only once the simulator has let go of it, so its removal is synced at once. */
static void addRemoval(Disk *disk, NameChange change) {
  change.removed = takeRemoved();
  addNameChange(disk, change);
  if (!change.removed.exists || !change.removed.inode->isWatched) return;
  syncAllNames(disk, disk->lastSequence);
  releaseCleanFiles(disk);
}

void callAddWatch(Thread *thread) {
  ARGUMENTS(thread, inotify, path);
  struct stat status;
  CLOSED_AT_END file = openPathArgument(thread, AT_FDCWD, args.path);
  if (diskOf(thread) != NULL && fstat(file, &status) == 0 && S_ISREG(status.st_mode)) inodeFor(&status)->isWatched = true;
}

static void finishRemoveName(Thread *thread, long result) {
  if (result == 0) {
    if (pending.unlinked.st_nlink > 0) markChanged(thread->process->machine, inodeFor(&pending.unlinked));
    NameChange change = {.kind = REMOVED, .syncedBy = {modifyParent(thread, &pending.path)}};
    if (!pending.path.isOnDisk) return;
    change.path = strdup(pending.path.canonical);
    addRemoval(thread->process->machine->disk, change);
  }
  discardEntry(&pending.removed);
}

static void beginRemoveName(Thread *thread) {
  if (!resolveArgument(thread, 1, &pending.path)) return;
  if (lstat(pending.path.viaProc, &pending.unlinked) != 0) pending.unlinked.st_nlink = 0;
  if (pending.path.isOnDisk) pending.removed = saveEntry(pending.path.canonical);
  finishCall(thread, finishRemoveName);
}

void callRemoveName(Thread *thread) {
  beginCall(thread, beginRemoveName);
}

static bool isExchange(const Thread *thread) {
  ARGUMENTS(thread, oldDirectory, oldPath, newDirectory, newPath, flags);
  return callNumber(thread) == SYS_renameat2 && (args.flags & RENAME_EXCHANGE) != 0;
}

static void recordRename(const Thread *thread) {
  const Machine *machine = thread->process->machine;
  struct stat status;
  if (lstat(pending.target.viaProc, &status) != 0) return;
  Inode *inode = inodeFor(&status);
  if (inode == pending.removed.inode) return; // two names of one file: nothing has happened
  markChanged(machine, inode);
  NameChange change = {
      .kind = isExchange(thread) ? EXCHANGED : RENAMED,
      .syncedBy = {inode->id, modifyParent(thread, &pending.path), modifyParent(thread, &pending.target)},
  };
  if (!pending.path.isOnDisk || !pending.target.isOnDisk) return;
  change.path = strdup(pending.path.canonical);
  change.target = strdup(pending.target.canonical);
  addRemoval(machine->disk, change);
}

static void finishRename(Thread *thread, long result) {
  if (result == 0) recordRename(thread);
  discardEntry(&pending.removed);
}

static void beginRename(Thread *thread) {
  if (!resolveArgument(thread, 1, &pending.path) || !resolveArgument(thread, 3, &pending.target)) return;
  if (pending.target.isOnDisk && !isExchange(thread)) pending.removed = saveEntry(pending.target.canonical);
  finishCall(thread, finishRename);
}

void callRename(Thread *thread) {
  beginCall(thread, beginRename);
}

OpenArguments openArguments(const Thread *thread) {
  ARGUMENTS(thread, directory, path, flags);
  // `openat2` takes a structure that starts with the flags.
  if (callNumber(thread) == SYS_openat2 && !readMemory(thread, args.flags, &args.flags, sizeof args.flags))
    args.flags = 0;
  return (OpenArguments){(int)args.directory, args.path, args.flags};
}

static void finishOpen(Thread *thread, long result) {
  const Machine *machine = thread->process->machine;
  const u64 flags = openArguments(thread).flags;
  struct stat status;
  CLOSED_AT_END descriptor = borrowDescriptor(thread, (int)result);
  if (descriptor < 0 || fstat(descriptor, &status) != 0 || !S_ISREG(status.st_mode)) return;
  if (pending.isNew) {
    recordCreation(thread, &pending.path, true);
  } else if ((flags & O_TMPFILE) == O_TMPFILE) {
    markCreated(machine, &status);
  } else if ((flags & O_TRUNC) != 0) {
    markModified(machine, inodeFor(&status));
    endChange(INT64_MAX, false);
    if (inodeFor(&status)->file != NULL) deallocate(inodeFor(&status)->file, WHOLE_FILE);
  }
  noticeWritableFile(thread, descriptor);
}

static void beginOpen(Thread *thread) {
  const OpenArguments call = openArguments(thread);
  const Path *path = &pending.path;
  struct stat status;
  if (!resolvePath(thread, call.directory, call.path, &pending.path)) return;
  pending.isNew = (call.flags & O_CREAT) != 0 && lstat(path->viaProc, &status) != 0;
  finishCall(thread, finishOpen);
  if ((call.flags & O_TRUNC) == 0 || pending.isNew) return;
  CLOSED_AT_END existing = openPathArgument(thread, call.directory, call.path);
  beginChange(noticeWritableFile(thread, existing), existing, WHOLE_FILE);
}

void trackOpen(Thread *thread) {
  const u64 flags = openArguments(thread).flags;
  const bool mayWrite = (flags & O_ACCMODE) != O_RDONLY && diskOf(thread) != NULL;
  if (mayWrite || (flags & (O_CREAT | O_TRUNC)) != 0 || (flags & O_TMPFILE) == O_TMPFILE) beginCall(thread, beginOpen);
}
