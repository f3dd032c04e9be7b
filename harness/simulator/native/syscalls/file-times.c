#include "syscalls/file-times.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/statfs.h>
#include <sys/syscall.h>

#include "disk/paths.h"
#include "support/posix.h"
#include "tracing/tracee.h"

static struct timespec realStart;

// The kernel stamps files with the coarse clock.
void noteRealStart(void) {
  clock_gettime(CLOCK_REALTIME_COARSE, &realStart);
}

static bool isBeforeStart(struct timespec time) {
  return time.tv_sec != realStart.tv_sec ? time.tv_sec < realStart.tv_sec : time.tv_nsec < realStart.tv_nsec;
}

static int openSubject(const Thread *thread) {
  ARGUMENTS(thread, descriptor, name);
  char first = 0;
  const bool hasName = callNumber(thread) != SYS_fstat && readMemory(thread, args.name, &first, 1) && first != 0;
  return hasName ? openPathArgument(thread, (int)args.descriptor, args.name) : borrowDescriptor(thread, (int)args.descriptor);
}

/** Stored files keep their time, because `make` and Python's bytecode cache rely on it. The kernel's own files do not. */
static bool isStored(const Thread *thread) {
  struct statfs system;
  if (isOnController(thread)) return true;
  CLOSED_AT_END file = openSubject(thread);
  return fstatfs(file, &system) == 0 && system.f_type != PROC_SUPER_MAGIC && system.f_type != SYSFS_MAGIC;
}

static struct timespec timeOr(u64 simulated, struct timespec initial) {
  return simulated != 0 ? timespecOf(simulated) : initial;
}

// Until the run changes them, all four are equal. Reads do not update the access time, as with the mount option noatime.
FileTimes timesOf(const Thread *thread, const Inode *inode, mode_t mode, struct timespec modified) {
  const bool keepsTime = inode->createdAt == 0 && S_ISREG(mode) && isBeforeStart(modified) && isStored(thread);
  const struct timespec initial = keepsTime ? modified : timespecOf(WALL_START);
  return (FileTimes){timeOr(inode->createdAt, initial), timeOr(inode->accessedAt, initial),
                     timeOr(inode->modifiedAt, initial), timeOr(inode->changedAt, initial)};
}
