#include "disk/disk-calls.h"

#include <ctype.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>

#include "blocking/known-streams.h"
#include "blocking/parking.h"
#include "cluster/trace.h"
#include "cluster/triggers.h"
#include "disk/disk-faults.h"
#include "disk/failed-writeback.h"
#include "disk/name-calls.h"
#include "disk/paths.h"
#include "disk/submitted-writes.h"
#include "support/hash-table.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "tracing/tracee.h"

#define MIN_STALL (5 * MILLISECONDS)
#define MORE_STALL (35 * MILLISECONDS)
enum { RARITY = 16 }; // a call is rare if the machine's most frequent one is this many times as frequent

typedef struct {
  DiskCallKind kind;
  char path[PATH_SIZE];
} DiskCall;

static PER_RUN struct {
  u64 total, ofMostFrequent;
  u64 recentSites, lastSite; // sets of hashes, one bit for each
} callCounts[MAX_MACHINES];
static PER_RUN Table countsBySite;

/** The standard output and error are the node's log, which is not on its disk. */
static DiskCallKind onDescriptor(const Thread *thread, u64 descriptor, DiskCallKind kind, char *path) {
  char link[64];
  snprintf(link, sizeof link, "/proc/%d/fd/%d", thread->tid, (int)descriptor);
  return (int)descriptor > 2 && readLink(link, path, PATH_SIZE) && toDiskPath(thread, path) ? kind : NO_DISK_CALL;
}

static DiskCallKind onPath(const Thread *thread, int directory, u64 address, DiskCallKind kind, char *path) {
  static Path resolved;
  struct stat status;
  if (!resolvePath(thread, directory, address, &resolved) || !resolved.isBelowDiskRoot) return NO_DISK_CALL;
  const bool exists = lstat(resolved.viaProc, &status) == 0;
  if (exists == (kind == CREATE || kind == MAKE_DIRECTORY)) return NO_DISK_CALL;
  strcpy(path, resolved.canonical);
  return kind;
}

static DiskCallKind onOpen(const Thread *thread, char *path) {
  const OpenArguments call = openArguments(thread);
  const DiskCallKind kind =
      (call.flags & O_CREAT) != 0 ? onPath(thread, call.directory, call.path, CREATE, path) : NO_DISK_CALL;
  if (kind != NO_DISK_CALL || (call.flags & O_TRUNC) == 0) return kind;
  return onPath(thread, call.directory, call.path, TRUNCATE, path);
}

static DiskCallKind onSubmit(const Thread *thread, char *path) {
  Request request;
  for (u64 i = 0; readRequest(thread, i, &request); i++)
    if (isWriteRequest(&request)) return onDescriptor(thread, request.block.aio_fildes, SUBMIT, path);
  return NO_DISK_CALL;
}

static DiskCallKind classify(const Thread *thread, char *path) {
  ARGUMENTS(thread, first, second, third);
  path[0] = 0;
  switch (callNumber(thread)) {
    case SYS_write:
    case SYS_writev:
    case SYS_pwrite64:
    case SYS_pwritev:
    case SYS_pwritev2:
    case SYS_sendfile: return isKnownStream(thread) ? NO_DISK_CALL : onDescriptor(thread, args.first, WRITE, path);
    case SYS_copy_file_range: return onDescriptor(thread, args.third, WRITE, path);
    case SYS_io_submit: return onSubmit(thread, path);
    case SYS_fsync:
    case SYS_fdatasync: return onDescriptor(thread, args.first, SYNC, path);
    case SYS_msync:
    case SYS_sync:
    case SYS_syncfs: return SYNC;
    case SYS_ftruncate: return onDescriptor(thread, args.first, TRUNCATE, path);
    case SYS_fallocate: return onDescriptor(thread, args.first, ALLOCATE, path);
    case SYS_truncate: return onPath(thread, AT_FDCWD, args.first, TRUNCATE, path);
    case SYS_openat:
    case SYS_openat2: return onOpen(thread, path);
    case SYS_mkdirat: return onPath(thread, (int)args.first, args.second, MAKE_DIRECTORY, path);
    case SYS_renameat:
    case SYS_renameat2: return onPath(thread, (int)args.first, args.second, RENAME, path);
    case SYS_unlinkat: return onPath(thread, (int)args.first, args.second, REMOVE, path);
    default: return NO_DISK_CALL;
  }
}

/** Identifies a kind of call on a kind of file. Hex digits are ignored, so that all segments of a log count as one. */
static u64 siteOf(const DiskCall *call) {
  char letters[PATH_SIZE];
  size_t length = 0;
  for (const char *next = call->path; *next != 0; next++)
    if (!isxdigit((unsigned char)*next)) letters[length++] = *next;
  return hashOf(letters, length) + call->kind;
}

/** Counts the call, and returns whether it is rare. */
static bool countCall(const Machine *machine, const DiskCall *call) {
  const u64 site = siteOf(call);
  u64 *count = ensureRecord(&countsBySite, (u64)machine->number, site, sizeof *count);
  u64 *max = &callCounts[machine->number].ofMostFrequent;
  callCounts[machine->number].total++;
  callCounts[machine->number].lastSite = 1ull << site % 64;
  callCounts[machine->number].recentSites |= 1ull << site % 64;
  if (++*count > *max) *max = *count;
  return *count == 1 || *count * RARITY <= *max;
}

/** Holds the call back while the node's other threads run, if a trigger is waiting for it. */
static bool stallForTrigger(Thread *thread, bool isRare) {
  Machine *machine = thread->process->machine;
  const bool isDue = countEvent(machine, DISK_CALLS) | (isRare && countEvent(machine, RARE_DISK_CALLS));
  if (!isDue) return false;
  const u64 end = now() + MIN_STALL + drawFrom(&machine->diskStream) % MORE_STALL;
  traceProcess(thread->process, "stalls in a disk call");
  fireTriggersAt(machine, end);
  park(thread, ON_DISK, end, wakeToRepeat);
  return true;
}

bool interceptDiskCall(Thread *thread) {
  static DiskCall call;
  Machine *machine = thread->process->machine;
  if (machine->disk != NULL) evictAfterExit(machine->disk);
  if (isTool(thread) || (call.kind = classify(thread, call.path)) == NO_DISK_CALL) return false;
  if (!thread->isRepeat && stallForTrigger(thread, countCall(machine, &call))) return true;
  return machine->disk != NULL && failDiskCall(thread, call.kind);
}

u64 diskCallCount(const Machine *machine) {
  return callCounts[machine->number].total;
}

Moment momentOnDisk(MomentKind kind, const Machine *machine) {
  u64 *recent = &callCounts[machine->number].recentSites;
  Moment moment = {.kind = kind, .from = machine, .to = machine, .diskSites = *recent};
  if (kind == SYNC_BEGINS || kind == SYNC_ENDS) moment.diskSites = callCounts[machine->number].lastSite;
  moment.isUnsynced = machine->disk != NULL && isMomentWatched(kind, machine) && hasUnsyncedChanges(machine->disk);
  if (kind == MESSAGE_LEAVES) *recent = 0;
  return moment;
}
