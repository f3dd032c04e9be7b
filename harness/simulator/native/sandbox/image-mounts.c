#include "sandbox/image-mounts.h"

#include <errno.h>
#include <ftw.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sandbox/kernel-mounts.h"
#include "sandbox/mounts.h"
#include "support/fail.h"
#include "support/posix.h"

enum { MAX_BINDS_SIZE = 1 << 16, MAX_LAYER_PATH = 512 };

typedef struct {
  const char *source, *target;
  unsigned long flags;
} Bind;

struct Container {
  char root[MAX_LAYER_PATH]; // the simulator sees the overlay here, without the mounts on top of it
  char hidden[MAX_LAYER_PATH];
  Bind *binds;
  int bindCount;
  bool hasReadOnlyRoot;
  struct stat mounts;
  struct Container *next;
};

static Container *containers;

static unsigned long mountFlags(const char *names) {
  return (strstr(names, "ro") != NULL ? MS_RDONLY : 0) | (strstr(names, "noexec") != NULL ? MS_NOEXEC : 0);
}

static void readBinds(Container *container, const char *layer) {
  char path[PATH_MAX], *next = allocate(MAX_BINDS_SIZE);
  snprintf(path, sizeof path, "%s/binds", layer);
  const int size = readFile(path, next, MAX_BINDS_SIZE);
  if (size < 0 || size == MAX_BINDS_SIZE - 1) fail("cannot read the list of mounts %s", path);
  for (const char *end = next + size; next < end;) {
    char *target = next + strlen(next) + 1, *flags = target + strlen(target) + 1;
    container->binds = grow(container->binds, container->bindCount, sizeof(Bind));
    container->binds[container->bindCount++] = (Bind){next, target, mountFlags(flags)};
    next = flags + strlen(flags) + 1;
  }
}

/** Root in a rootless engine is in a user namespace, where an overlay cannot use `trusted.` attributes either. */
static bool isHostRoot(void) {
  unsigned long count = 0;
  FILE *map = fopen("/proc/self/uid_map", "re");
  const bool isMapped = map != NULL && fscanf(map, "%*u %*u %lu", &count) == 1 && count != 4294967295;
  if (map != NULL) fclose(map);
  return geteuid() == 0 && !isMapped;
}

static Container *ensureContainer(const char *image, const char *layer) {
  char root[MAX_LAYER_PATH], options[PATH_MAX];
  snprintf(root, sizeof root, "%s/root", layer);
  for (Container *known = containers; known != NULL; known = known->next)
    if (strcmp(known->root, root) == 0) return known;
  Container *container = allocate(sizeof *container);
  strcpy(container->root, root);
  snprintf(container->hidden, sizeof container->hidden, "%s/root/proc", layer);
  readBinds(container, layer);
  snprintf(options, sizeof options, "lowerdir=%s,upperdir=%s/upper,workdir=%s/work%s", image, layer, layer,
           isHostRoot() ? "" : ",userxattr");
  if (mount("overlay", root, "overlay", MS_NOSUID | MS_NODEV, options) != 0)
    fail("cannot mount the image with overlayfs (%s); without root, that needs Linux 5.11. Use --env docker",
         strerror(errno));
  container->next = containers;
  return containers = container;
}

/** Affects only this namespace, so the simulator can still write there. A user namespace may not clear the flags that a mount has. */
static void addMountFlags(const char *path, unsigned long flags) {
  struct statvfs mounted;
  if (statvfs(path, &mounted) != 0) failCall(path);
  const unsigned long kept = mounted.f_flag & (MS_RDONLY | MS_NOSUID | MS_NODEV | MS_NOEXEC);
  if (mount(NULL, path, NULL, MS_REMOUNT | MS_BIND | kept | flags, NULL) != 0) failCall(path);
}

static void enterContainer(const void *argument) {
  const Container *container = argument;
  if (chdir(container->root) != 0) failCall("enter the image");
  mountKernelDirectories();
  for (const Bind *bind = container->binds; bind < container->binds + container->bindCount; bind++) {
    if (mount(bind->source, bind->target + 1, NULL, MS_BIND, NULL) != 0) failCall(bind->target);
    if (bind->flags != 0) addMountFlags(bind->target + 1, bind->flags);
  }
  if (syscall(SYS_pivot_root, ".", ".") != 0 || umount2(".", MNT_DETACH) != 0) failCall("make the image the root");
  if (container->hasReadOnlyRoot) addMountFlags("/", MS_RDONLY);
}

void createImageMounts(const char *image, const char *layer, bool hasReadOnlyRoot) {
  char target[64], link[PATH_MAX];
  if (!hasOwnMounts()) fail("simulating an image needs mount namespaces");
  Container *container = ensureContainer(image, layer);
  container->hasReadOnlyRoot = hasReadOnlyRoot;
  const int mounts = openMountsWith(enterContainer, container);
  if (fstat(mounts, &container->mounts) != 0) failCall("fstat");
  snprintf(target, sizeof target, "/proc/%d/fd/%d", getpid(), mounts);
  snprintf(link, sizeof link, "%s/mounts", layer);
  unlink(link);
  if (symlink(target, link) != 0) failCall(link);
}

static int removeEntry(const char *path, const struct stat *status, int kind, struct FTW *position) {
  (void)status, (void)kind, (void)position;
  return remove(path);
}

// It starts no tool, which would lack the capabilities of a non-root user's namespace.
void removeContainers(const char *root) {
  enum { OPEN_DIRECTORIES = 16 };
  char layers[MAX_LAYER_PATH];
  for (; containers != NULL; containers = containers->next)
    if (umount2(containers->root, MNT_DETACH) != 0) failCall(containers->root);
  snprintf(layers, sizeof layers, "%s/.images", root);
  if (access(layers, F_OK) == 0 && nftw(layers, removeEntry, OPEN_DIRECTORIES, FTW_DEPTH | FTW_PHYS) != 0) failCall(layers);
}

const Container *containerOfMounts(int descriptor) {
  struct stat file;
  if (fstat(descriptor, &file) != 0) return NULL;
  for (const Container *container = containers; container != NULL; container = container->next)
    if (container->mounts.st_ino == file.st_ino && container->mounts.st_dev == file.st_dev) return container;
  return NULL;
}

bool leaveContainer(const Container *container, char *path, size_t size) {
  Bind innermost = {container->root, "", 0};
  if (path[0] != '/' || isKernelPath(path)) return false;
  for (int i = 0; i < container->bindCount; i++)
    if (isWithin(path, container->binds[i].target)) innermost = container->binds[i];
  const char *rest = strcmp(path, "/") == 0 ? "" : path + strlen(innermost.target);
  const size_t length = strlen(innermost.source);
  if (length + strlen(rest) >= size) return false;
  memmove(path + length, rest, strlen(rest) + 1);
  memcpy(path, innermost.source, length);
  return true;
}

const char *hiddenDirectoryFor(const char *path) {
  for (const Container *container = containers; container != NULL; container = container->next)
    if (isWithin(path, container->root)) return container->hidden;
  return NULL;
}
