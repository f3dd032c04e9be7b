#include "disk/paths.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sandbox/image-mounts.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { LINK_SIZE = 64, NAME_SIZE = 4096 };

/** The link in /proc to the directory at which the lookup of `name` starts. */
static void findStart(const Thread *thread, int directory, const char *name, char link[LINK_SIZE]) {
  if (name[0] == '/' || directory == AT_FDCWD)
    snprintf(link, LINK_SIZE, "/proc/%d/%s", thread->tid, name[0] == '/' ? "root" : "cwd");
  else
    snprintf(link, LINK_SIZE, "/proc/%d/fd/%d", thread->tid, directory);
}

static int openBelow(const char *start, const char *name, u64 resolve) {
  const struct open_how how = {.flags = O_PATH | O_CLOEXEC, .resolve = resolve};
  CLOSED_AT_END directory = open(start, O_PATH | O_CLOEXEC);
  long result;
  // EAGAIN: something was renamed or mounted on the host during the lookup.
  do result = syscall(SYS_openat2, directory, name, &how, sizeof how);
  while (result < 0 && errno == EAGAIN);
  return (int)result;
}

int openAsProcess(const Thread *thread, int directory, const char *name) {
  char start[LINK_SIZE], full[2 * PATH_SIZE];
  findStart(thread, directory, name, start);
  if (thread->process->container == NULL) {
    snprintf(full, sizeof full, "%s/%s", start, name);
    return open(full, O_PATH | O_CLOEXEC);
  }
  // In a container, absolute symbolic links start at its root rather than at the simulator's.
  const int file = openBelow(start, name, name[0] == '/' ? RESOLVE_IN_ROOT : RESOLVE_BENEATH);
  if (file >= 0 || errno != EXDEV || name[0] == '/' || !readLink(start, full, PATH_SIZE)) return file;
  snprintf(full + strlen(full), PATH_SIZE, "/%s", name);
  return openAsProcess(thread, AT_FDCWD, full);
}

bool makeAbsolute(const Thread *thread, int directory, const char *name, char path[PATH_SIZE]) {
  char start[LINK_SIZE];
  path[0] = 0;
  findStart(thread, directory, name, start);
  if (name[0] != '/' && !readLink(start, path, PATH_SIZE)) return false;
  size_t length = strcmp(path, "/") == 0 ? 0 : strlen(path);
  for (size_t size; *name != 0; name += size + (name[size] == '/')) {
    size = strcspn(name, "/");
    if (size == 0 || (size == 1 && name[0] == '.')) continue;
    if (length + size + 2 > PATH_SIZE) return false;
    path[length++] = '/';
    memcpy(path + length, name, size);
    length += size;
  }
  path[length] = 0;
  return true;
}

int openPathArgument(const Thread *thread, int directory, u64 address) {
  char name[NAME_SIZE];
  return readText(thread, address, name, sizeof name) ? openAsProcess(thread, directory, name) : -1;
}

bool toDiskPath(const Thread *thread, char path[PATH_SIZE]) {
  const Container *container = thread->process->container;
  return (container == NULL || leaveContainer(container, path, PATH_SIZE)) && isDiskPath(path);
}

bool readPathOf(int descriptor, char *path, size_t size) {
  char link[LINK_SIZE];
  snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
  return readLink(link, path, size);
}

bool findDiskPath(const Thread *thread, int descriptor, char path[PATH_SIZE]) {
  return readPathOf(descriptor, path, PATH_SIZE) && toDiskPath(thread, path);
}

/** `name` has no trailing slash. */
static int openParent(const Thread *thread, int directory, char *name) {
  char *slash = strrchr(name, '/');
  if (slash == NULL || slash == name) return openAsProcess(thread, directory, slash == NULL ? "." : "/");
  *slash = 0;
  const int parent = openAsProcess(thread, directory, name);
  *slash = '/';
  return parent;
}

bool resolvePath(const Thread *thread, int directory, u64 address, Path *path) {
  char name[NAME_SIZE], start[LINK_SIZE];
  if (!readText(thread, address, name, sizeof name) || name[0] == 0) return false;
  for (size_t length = strlen(name); length > 1 && name[length - 1] == '/';) name[--length] = 0;
  findStart(thread, directory, name, start);
  snprintf(path->viaProc, PATH_SIZE, "%s/%s", start, name);
  CLOSED_AT_END parent = openParent(thread, directory, name);
  if (parent < 0 || fstat(parent, &path->parent) != 0 || !S_ISDIR(path->parent.st_mode)) return false;

  path->isOnDisk = path->isBelowDiskRoot = false;
  const bool isInContainer = thread->process->container != NULL;
  if (isOnController(thread) || (!isInContainer && path->parent.st_dev != diskDevice())) return true;
  const char *last = strrchr(path->viaProc, '/');
  if (!readPathOf(parent, path->canonical, PATH_SIZE - strlen(last))) return false;
  strcat(path->canonical, strcmp(path->canonical, "/") == 0 ? last + 1 : last);
  path->isBelowDiskRoot = toDiskPath(thread, path->canonical);
  path->isOnDisk = path->isBelowDiskRoot && diskOf(thread) != NULL;
  if (isInContainer && path->isBelowDiskRoot) strcpy(path->viaProc, path->canonical);
  return true;
}
