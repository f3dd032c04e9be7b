#include "sandbox/mounts.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "support/fail.h"
#include "support/posix.h"

static const char **kept;
static int keptCount;
static bool hasMounts;

void keepPath(const char *path) {
  // Absolute paths are kept as they are, because processes use that name, which may contain symlinks.
  const char *whole = path[0] == '/' ? path : realpath(path, NULL);
  if (whole == NULL || access(whole, F_OK) != 0) failCall(path);
  kept = grow(kept, keptCount, sizeof *kept);
  kept[keptCount++] = whole;
}

void useMounts(void) {
  hasMounts = true;
}

bool hasOwnMounts(void) {
  return hasMounts;
}

void makeParentDirectories(const char *path) {
  char part[4096];
  snprintf(part, sizeof part, "%s", path);
  for (char *slash = strchr(part + 1, '/'); slash != NULL; slash = strchr(slash + 1, '/')) {
    *slash = 0;
    if (mkdir(part, 0755) != 0 && errno != EEXIST) failCall(part);
    *slash = '/';
  }
}

void bindMount(const char *path, int original) {
  char source[64];
  struct stat file;
  makeParentDirectories(path);
  if (fstat(original, &file) != 0) failCall(path);
  if (S_ISDIR(file.st_mode)) {
    if (mkdir(path, 0755) != 0 && errno != EEXIST) failCall(path);
  } else {
    close(open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0644));
  }
  snprintf(source, sizeof source, "/proc/self/fd/%d", original);
  if (mount(source, path, NULL, MS_BIND | MS_REC, NULL) != 0) failCall(path);
  close(original);
}

static bool isBelow(const char *path, const char *directory) {
  return isWithin(path, directory) && strcmp(path, directory) != 0;
}

void mountMemory(const char *path, const char *mode) {
  int *originals = allocate((size_t)(keptCount + 1) * sizeof *originals);
  for (int i = 0; i < keptCount; i++) {
    originals[i] = isBelow(kept[i], path) ? open(kept[i], O_PATH | O_CLOEXEC) : -1;
    if (originals[i] < 0 && isBelow(kept[i], path)) failCall(kept[i]);
  }
  if (mount("tmpfs", path, "tmpfs", MS_NOSUID | MS_NODEV, mode) != 0) failCall(path);
  for (int i = 0; i < keptCount; i++)
    if (originals[i] >= 0) bindMount(kept[i], originals[i]);
  free(originals);
}

/** Services expect the directories in /run that their packages created, so recreate them empty. */
static void mountRun(void) {
  typedef struct {
    char name[256];
    struct stat file;
  } Directory;
  Directory *directories = NULL;
  int count = 0;
  DIR *run = opendir("/run");
  if (run == NULL) return;
  for (const struct dirent *entry; (entry = readdir(run)) != NULL;) {
    Directory directory;
    snprintf(directory.name, sizeof directory.name, "%s", entry->d_name);
    if (entry->d_name[0] == '.' || fstatat(dirfd(run), entry->d_name, &directory.file, AT_SYMLINK_NOFOLLOW) != 0) continue;
    if (!S_ISDIR(directory.file.st_mode)) continue;
    directories = grow(directories, count, sizeof *directories);
    directories[count++] = directory;
  }
  closedir(run);
  mountMemory("/run", "mode=755");
  for (int i = 0; i < count; i++) {
    char path[300];
    snprintf(path, sizeof path, "/run/%s", directories[i].name);
    if (mkdir(path, 0755) != 0 && errno == EEXIST) continue; // it was kept
    if (chmod(path, directories[i].file.st_mode & 07777) != 0) failCall(path);
    if (chown(path, directories[i].file.st_uid, directories[i].file.st_gid) != 0 && errno != EINVAL && errno != EPERM)
      failCall(path);
  }
  free(directories);
}

static void mountPrivateDirectories(const void *unused) {
  (void)unused;
  mountMemory("/tmp", "mode=1777");
  mountMemory("/dev/shm", "mode=1777");
  mountRun();
}

int openMounts(void) {
  return openMountsWith(mountPrivateDirectories, NULL);
}

int openMountsWith(void (*setUp)(const void *), const void *argument) {
  int ready[2], status;
  char path[64], byte;
  if (!hasMounts) return -1;
  if (pipe2(ready, O_CLOEXEC) != 0) failCall("pipe");
  const pid_t child = fork();
  if (child < 0) failCall("fork");
  if (child == 0) {
    if (unshare(CLONE_NEWNS) != 0) failCall("create a mount namespace");
    setUp(argument);
    if (write(ready[1], "", 1) != 1) failCall("pipe");
    for (;;) pause();
  }
  close(ready[1]);
  ssize_t size;
  // The simulator's own timer interrupts it.
  do size = read(ready[0], &byte, 1);
  while (size < 0 && errno == EINTR);
  if (size != 1) fail("cannot mount a node's directories");
  close(ready[0]);
  snprintf(path, sizeof path, "/proc/%d/ns/mnt", child);
  const int mounts = open(path, O_RDONLY | O_CLOEXEC);
  if (mounts < 0) failCall(path);
  kill(child, SIGKILL);
  awaitStop(child, &status);
  return mounts;
}

// The old mounts stay open. Otherwise the kernel might reuse their device numbers, depending on what else the host
// does.
void renewMounts(int *mounts) {
  *mounts = openMounts();
}

// The simulator itself has no shared memory, so it can stay in the new namespace.
int openIpcNamespace(void) {
  if (!hasMounts) return -1;
  const int namespace = unshare(CLONE_NEWIPC) == 0 ? open("/proc/self/ns/ipc", O_RDONLY | O_CLOEXEC) : -1;
  if (namespace < 0) failCall("create an IPC namespace");
  return namespace;
}

void enterMounts(int mounts) {
  if (mounts >= 0 && setns(mounts, CLONE_NEWNS) != 0) failCall("enter a machine's mount namespace");
}
