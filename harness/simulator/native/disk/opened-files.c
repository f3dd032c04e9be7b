#include "disk/opened-files.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <stdio.h>
#include <string.h>
#include <sys/statfs.h>
#include <unistd.h>

#include "disk/paths.h"
#include "support/fail.h"
#include "support/posix.h"

typedef struct SparedFile {
  const Inode *inode;
  char *path;
  struct SparedFile *next;
} SparedFile;

/** Whether the file is output, or is gone after a reboot anyway. */
static bool isTransient(const Thread *thread, int descriptor, const char *path) {
  struct statfs system;
  if (thread->process->container != NULL || isHarnessOutput(path) || fstatfs(descriptor, &system) != 0) return true;
  if (system.f_type != TMPFS_MAGIC) return system.f_type == PROC_SUPER_MAGIC || system.f_type == SYSFS_MAGIC;
  return startsWith(path, "/memfd:") || (thread->process->machine->mounts >= 0 && !isWithin(path, diskRoot()));
}

static void rememberSpared(Disk *disk, Inode *inode, const char *path) {
  if (inode->isSpared) return;
  inode->isSpared = true;
  SparedFile *file = allocate(sizeof *file);
  *file = (SparedFile){inode, strdup(path), disk->spared};
  disk->spared = file;
}

/** An overlay copies a file up when it is first opened for writing, which may change its inode number. */
static void copyUp(int descriptor) {
  char link[64];
  snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
  if ((fcntl(descriptor, F_GETFL) & O_PATH) != 0) close(open(link, O_WRONLY | O_CLOEXEC));
}

File *noticeWritableFile(const Thread *thread, int descriptor) {
  char path[PATH_SIZE];
  struct stat status;
  Disk *disk = diskOf(thread);
  if (disk == NULL || fstat(descriptor, &status) != 0 || !S_ISREG(status.st_mode)) return NULL;
  if (!findDiskPath(thread, descriptor, path)) {
    if (!isTransient(thread, descriptor, path)) rememberSpared(disk, inodeFor(&status), path);
    return NULL;
  }
  if (thread->process->container != NULL) copyUp(descriptor);
  return fstat(descriptor, &status) == 0 ? adoptFile(disk, &status) : NULL;
}

void listSparedFiles(const Disk *disk, u64 time, Text *text) {
  for (const SparedFile *file = disk->spared; file != NULL; file = file->next) {
    if (file->inode->writtenAt <= time && !file->inode->isMapped) continue;
    appendQuoted(text, file->path);
    appendText(text, "\n");
  }
}
