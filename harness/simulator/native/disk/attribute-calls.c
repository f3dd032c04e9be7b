#include "disk/attribute-calls.h"

#include <fcntl.h>
#include <sys/syscall.h>

#include "disk/inodes.h"
#include "disk/paths.h"
#include "support/posix.h"
#include "tracing/tracee.h"

/** `path` 0 stands for the descriptor itself, as does an empty one. */
static bool statAt(const Thread *thread, u64 directory, u64 path, u64 flags, struct stat *status) {
  static Path resolved;
  char first = 0;
  if (path != 0) readMemory(thread, path, &first, 1);
  if (first != 0 && (flags & AT_SYMLINK_NOFOLLOW) != 0)
    return resolvePath(thread, (int)directory, path, &resolved) && lstat(resolved.viaProc, status) == 0;
  CLOSED_AT_END file = first == 0 ? borrowDescriptor(thread, (int)directory) : openPathArgument(thread, (int)directory, path);
  return fstat(file, status) == 0;
}

static bool statChangedFile(const Thread *thread, struct stat *status) {
  ARGUMENTS(thread, first, second, third, fourth, fifth);
  const u64 here = (u64)AT_FDCWD;
  switch (callNumber(thread)) {
    case SYS_fchmod:
    case SYS_fchown:
    case SYS_fsetxattr:
    case SYS_fremovexattr: return statAt(thread, args.first, 0, 0, status);
    case SYS_setxattr:
    case SYS_removexattr: return statAt(thread, here, args.first, 0, status);
    case SYS_lsetxattr:
    case SYS_lremovexattr: return statAt(thread, here, args.first, AT_SYMLINK_NOFOLLOW, status);
    case SYS_fchownat: return statAt(thread, args.first, args.second, args.fifth, status);
    case SYS_utimensat: return statAt(thread, args.first, args.second, args.fourth, status);
    default: return statAt(thread, args.first, args.second, 0, status);
  }
}

static void finishSetAttribute(Thread *thread, long result) {
  struct stat status;
  if (result == 0 && statChangedFile(thread, &status)) markChanged(thread->process->machine, inodeFor(&status));
}

void callSetAttribute(Thread *thread) {
  finishCall(thread, finishSetAttribute);
}

static void setTime(u64 *time, struct timespec asked, struct timespec stored, u64 current) {
  if (asked.tv_nsec != UTIME_OMIT) *time = asked.tv_nsec == UTIME_NOW ? current : nanosecondsOf(stored);
}

static void finishSetTimes(Thread *thread, long result) {
  ARGUMENTS(thread, directory, path, times);
  const struct timespec unread = {0, args.times == 0 ? UTIME_NOW : 0};
  struct timespec times[2] = {unread, unread}; // access, modification
  struct stat status;
  if (result != 0 || !statChangedFile(thread, &status)) return;
  if (callNumber(thread) == SYS_utimensat && args.times != 0) readMemory(thread, args.times, times, sizeof times);
  if (times[0].tv_nsec == UTIME_OMIT && times[1].tv_nsec == UTIME_OMIT) return;
  Inode *inode = inodeFor(&status);
  markChanged(thread->process->machine, inode);
  setTime(&inode->accessedAt, times[0], status.st_atim, inode->changedAt);
  setTime(&inode->modifiedAt, times[1], status.st_mtim, inode->changedAt);
}

void callSetTimes(Thread *thread) {
  finishCall(thread, finishSetTimes);
}
