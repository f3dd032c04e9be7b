#include "sandbox/kernel-mounts.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "support/fail.h"
#include "support/posix.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

// Docker's defaults.
static const char *const readOnlyPaths[] = {"proc/bus", "proc/fs", "proc/irq", "proc/sys", "proc/sysrq-trigger"};
static const char *const maskedPaths[] = {
    "proc/acpi",          "proc/asound",      "proc/kcore", "proc/keys",       "proc/interrupts",
    "proc/latency_stats", "proc/sched_debug", "proc/scsi",  "proc/timer_list", "proc/timer_stats",
};
static const char *const devices[] = {"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom", "/dev/tty"};
static const struct {
  const char *path, *target;
} links[] = {
    {"dev/fd", "/proc/self/fd"},       {"dev/stdin", "/proc/self/fd/0"}, {"dev/stdout", "/proc/self/fd/1"},
    {"dev/stderr", "/proc/self/fd/2"}, {"dev/ptmx", "pts/ptmx"},
};

static void mountEmpty(const char *path, const char *mode) {
  if (mount("tmpfs", path, "tmpfs", MS_NOSUID | MS_NODEV, mode) != 0) failCall(path);
}

/** Repeats the mount's other flags, which a user namespace may not clear. */
static void makeReadOnly(const char *path) {
  struct statvfs system;
  if (statvfs(path, &system) != 0) failCall(path);
  const unsigned long kept = system.f_flag & (MS_NOSUID | MS_NODEV | MS_NOEXEC);
  if (mount(NULL, path, NULL, MS_BIND | MS_REMOUNT | MS_RDONLY | kept, NULL) != 0) failCall(path);
}

static void bindReadOnly(const char *source, const char *target) {
  if (mount(source, target, NULL, MS_BIND, NULL) != 0) failCall(target);
  makeReadOnly(target);
}

/** The devices are the host's files. A read-only mount allows writes to a device, but protects its owner and mode. */
static void mountDevices(void) {
  mountEmpty("dev", "mode=755");
  for (size_t i = 0; i < COUNT(devices); i++) {
    if (access(devices[i], F_OK) != 0) continue;
    close(open(devices[i] + 1, O_WRONLY | O_CREAT | O_CLOEXEC, 0644));
    bindReadOnly(devices[i], devices[i] + 1);
  }
  for (size_t i = 0; i < COUNT(links); i++)
    if (symlink(links[i].target, links[i].path) != 0) failCall(links[i].path);
  if (mkdir("dev/shm", 0755) != 0 || mkdir("dev/pts", 0755) != 0) failCall("/dev");
  mountEmpty("dev/shm", "mode=1777");
  if (mount("devpts", "dev/pts", "devpts", MS_NOSUID | MS_NOEXEC, "newinstance,ptmxmode=0666") != 0) failCall("/dev/pts");
}

static void mountProc(void) {
  struct stat file;
  if (mount("/proc", "proc", NULL, MS_BIND | MS_REC, NULL) != 0) failCall("/proc");
  for (size_t i = 0; i < COUNT(readOnlyPaths); i++)
    if (stat(readOnlyPaths[i], &file) == 0) bindReadOnly(readOnlyPaths[i], readOnlyPaths[i]);
  for (size_t i = 0; i < COUNT(maskedPaths); i++) {
    if (stat(maskedPaths[i], &file) != 0) continue;
    if (S_ISDIR(file.st_mode)) mountEmpty(maskedPaths[i], "mode=555");
    bindReadOnly(S_ISDIR(file.st_mode) ? maskedPaths[i] : "/dev/null", maskedPaths[i]);
  }
}

/** Has only the top directories, because their contents describe the host. See syscalls/system-files.c for its files. */
static void mountSys(void) {
  char path[300];
  DIR *real = opendir("/sys");
  mountEmpty("sys", "mode=555");
  for (const struct dirent *entry; real != NULL && (entry = readdir(real)) != NULL;) {
    snprintf(path, sizeof path, "sys/%s", entry->d_name);
    if (entry->d_name[0] != '.' && mkdir(path, 0755) != 0) failCall(path);
  }
  if (real != NULL) closedir(real);
  makeReadOnly("sys");
}

void mountKernelDirectories(void) {
  mountDevices();
  mountProc();
  mountSys();
}

bool isKernelPath(const char *path) {
  return isWithin(path, "/proc") || isWithin(path, "/sys") || isWithin(path, "/dev") || startsWith(path, "/memfd:") ||
         startsWith(path, "/SYSV");
}
