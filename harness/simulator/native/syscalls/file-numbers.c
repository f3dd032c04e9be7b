#include "syscalls/file-numbers.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/statfs.h>
#include <unistd.h>

#include "blocking/parking.h"
#include "cluster/trace.h"
#include "disk/inodes.h"
#include "disk/paths.h"
#include "support/fail.h"
#include "support/hash-table.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { FIRST_INODE = 1000, FIRST_LISTED_INODE = 1000000000, LISTED_INODES = 1000000000 };

/** Numbers devices or files in the order in which a party first looks at them. */
typedef struct {
  Table numbers, listed;
  u64 count;
} Numbering;
static PER_RUN Numbering devices[2], files[2];

u64 deviceNumber(const Thread *thread, dev_t device) {
  Numbering *numbering = &devices[partyOf(thread)];
  u64 *number = ensureRecord(&numbering->numbers, device, 0, sizeof *number);
  if (*number == 0) *number = ++numbering->count;
  return *number;
}

/** 0: the party has not seen the file yet. */
static u64 *numberOf(Numbering *numbering, dev_t device, u64 real) {
  const Inode *inode = findInode(device, real);
  // A file that was created during the run may have the number of a removed one.
  const bool isNew = inode != NULL && inode->createdAt != 0;
  return ensureRecord(&numbering->numbers, isNew ? ~0ull : device, isNew ? inode->id : real, sizeof(u64));
}

u64 fileNumber(const Thread *thread, dev_t device, u64 real) {
  Numbering *numbering = &files[partyOf(thread)];
  u64 *number = numberOf(numbering, device, real);
  if (*number == 0) *number = FIRST_INODE + ++numbering->count;
  return *number;
}

/** A file that a listing shows first is numbered after its place, since the host decides the order and the other entries. */
static u64 listedNumber(const Thread *thread, const struct stat *parent, const char *name, dev_t device, u64 real) {
  Numbering *numbering = &files[partyOf(thread)];
  u64 state = fileNumber(thread, parent->st_dev, parent->st_ino) ^ hashOf(name, strlen(name));
  const Inode *inode = findInode(device, real);
  if (inode != NULL) state ^= inode->createdAt; // a name may be reused many times
  u64 *number = numberOf(numbering, device, real);
  while (*number == 0) {
    const u64 candidate = FIRST_LISTED_INODE + draw(&state) % LISTED_INODES;
    bool *isTaken = ensureRecord(&numbering->listed, candidate, 0, sizeof *isTaken);
    if (!*isTaken) *number = candidate;
    *isTaken = true;
  }
  return *number;
}

/** The start of an entry of `getdents` or `getdents64`. In the latter, a type precedes the name. */
typedef struct {
  u64 inode, offset;
  unsigned short size;
  char rest[];
} Entry;

static bool isProcRoot(int directory, const struct stat *status) {
  struct statfs system;
  return status->st_ino == PROC_ROOT && fstatfs(directory, &system) == 0 && system.f_type == PROC_SUPER_MAGIC;
}

/** A node's /proc lists only its own processes. One that has exited is left out even before it is reaped. */
static bool isForeignProcess(const Thread *thread, const char *name) {
  if (isOnController(thread) || !isdigit((unsigned char)name[0])) return false;
  const Process *process = processOf(atoi(name));
  return process == NULL || process->machine != thread->process->machine;
}

/** Returns the size of the entries that remain. */
static size_t rewriteEntries(const Thread *thread, int directory, char *entries, size_t size) {
  struct stat parent, file;
  if (fstat(directory, &parent) != 0) return size;
  const bool listsProcesses = isProcRoot(directory, &parent);
  size_t kept = 0;
  for (size_t at = 0, length; at < size; at += length) {
    Entry *entry = (void *)(entries + at);
    const char *name = entry->rest + (callNumber(thread) == SYS_getdents64);
    length = entry->size;
    if (listsProcesses && isForeignProcess(thread, name)) continue;
    // In an image, a file may be on another device than its directory.
    const bool exists = fstatat(directory, name, &file, AT_SYMLINK_NOFOLLOW) == 0;
    entry->inode = listedNumber(thread, &parent, name, exists ? file.st_dev : parent.st_dev, exists ? file.st_ino : entry->inode);
    memmove(entries + kept, entry, length);
    kept += length;
  }
  return kept;
}

static void finishListDirectory(Thread *thread, long result) {
  ARGUMENTS(thread, descriptor, entries);
  if (result <= 0) return;
  CLOSED_AT_END directory = borrowDescriptor(thread, (int)args.descriptor);
  char *entries = allocate((size_t)result);
  if (readMemory(thread, args.entries, entries, (size_t)result)) {
    const size_t size = rewriteEntries(thread, directory, entries, (size_t)result);
    writeMemory(thread, args.entries, entries, size);
    if (size == 0)
      wakeToRepeat(thread); // 0 would mean the end of the directory
    else if (size < (size_t)result)
      setResult(thread, (long)size);
  }
  free(entries);
}

void callListDirectory(Thread *thread) {
  finishCall(thread, finishListDirectory);
}

/** The device of all sockets, or of all pipes. */
static dev_t deviceOfKind(bool isSocket) {
  int pair[2];
  struct stat status;
  if ((isSocket ? socketpair(AF_UNIX, SOCK_STREAM, 0, pair) : pipe(pair)) != 0 || fstat(pair[0], &status) != 0)
    failCall("create a pipe");
  close(pair[0]);
  close(pair[1]);
  return status.st_dev;
}

static void finishReadLink(Thread *thread, long result) {
  ARGUMENTS(thread, directory, path, target, room);
  char target[64] = "", kind[8];
  unsigned long long real;
  int parsed = 0;
  if (result <= 0 || result >= (long)sizeof target || !readMemory(thread, args.target, target, (size_t)result)) return;
  if (sscanf(target, "%7[a-z]:[%llu]%n", kind, &real, &parsed) != 2) return;
  if (parsed != result && result != (int)args.room) return; // more follows, and it was not cut short
  const bool isSocket = strcmp(kind, "socket") == 0;
  if (!isSocket && strcmp(kind, "pipe") != 0) return;
  memset(target, 0, sizeof target); // no digit of the real number may remain
  int length = snprintf(target, sizeof target, "%s:[%llu]", kind,
                        (unsigned long long)fileNumber(thread, deviceOfKind(isSocket), real));
  if (length > (int)args.room) length = (int)args.room;
  writeMemory(thread, args.target, target, (size_t)(length > result ? length : result));
  setResult(thread, length);
}

/** Only a link that is named by a number can be a descriptor's. */
void callReadLink(Thread *thread) {
  ARGUMENTS(thread, directory, path);
  char path[PATH_SIZE];
  if (readText(thread, args.path, path, sizeof path) && path[0] != 0 && isdigit((unsigned char)path[strlen(path) - 1]))
    finishCall(thread, finishReadLink);
}
