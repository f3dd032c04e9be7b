#include "disk/paths.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "disk/disk.h"
#include "support/posix.h"
#include "tracing/tracee.h"

bool resolvePath(const Thread *thread, int directory, u64 address, Path *path) {
  char name[4096], link[64], *full = path->viaProc;
  if (!readText(thread, address, name, sizeof name) || name[0] == 0) return false;
  for (size_t length = strlen(name); length > 1 && name[length - 1] == '/';) name[--length] = 0;
  if (name[0] == '/' || directory == AT_FDCWD)
    snprintf(full, PATH_SIZE, "/proc/%d/%s/%s", thread->tid, name[0] == '/' ? "root" : "cwd", name);
  else
    snprintf(full, PATH_SIZE, "/proc/%d/fd/%d/%s", thread->tid, directory, name);
  char *lastSlash = strrchr(full, '/');
  *lastSlash = 0;
  CLOSED_AT_END parent = open(full, O_PATH | O_DIRECTORY | O_CLOEXEC);
  *lastSlash = '/';
  if (parent < 0 || fstat(parent, &path->parent) != 0) return false;
  path->isOnDisk = path->isBelowDiskRoot = false;
  if (isOnController(thread) || path->parent.st_dev != diskDevice()) return true;
  snprintf(link, sizeof link, "/proc/self/fd/%d", parent);
  if (!readLink(link, path->canonical, PATH_SIZE - strlen(lastSlash))) return false;
  strcat(path->canonical, lastSlash);
  path->isBelowDiskRoot = isDiskPath(path->canonical);
  path->isOnDisk = path->isBelowDiskRoot && thread->process->machine->disk != NULL;
  return true;
}
