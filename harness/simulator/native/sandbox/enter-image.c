#include "sandbox/enter-image.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <linux/capability.h>
#include <sched.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { MAX_GROUPS = 64, CANNOT_START = 127 };

/** The message goes to the node's log. As in a shell, the exit code tells a failed start from a crash. */
_Noreturn static void failToStart(const char *what) {
  fprintf(stderr, "%s: %s\n", what, errno == ENOENT ? "not found in the image, or its interpreter is missing" : strerror(errno));
  _exit(CANNOT_START);
}

static void switchUser(const char *user, char *groupList) {
  gid_t groups[MAX_GROUPS] = {0};
  size_t count = 0;
  for (const char *group = strtok(groupList, ","); group != NULL && count < MAX_GROUPS; group = strtok(NULL, ","))
    groups[count++] = (gid_t)strtoul(group, NULL, 10);
  // A user namespace may forbid setgroups, which does not matter for root.
  const bool hasGroups = setgroups(count, groups) == 0 || strcmp(user, "0") == 0;
  if (!hasGroups || setgid(groups[0]) != 0 || setuid((uid_t)strtoul(user, NULL, 10)) != 0)
    failToStart("switch to the image's user");
}

/** The capabilities that Docker grants by default. */
static const uint32_t granted = 1u << CAP_CHOWN | 1u << CAP_DAC_OVERRIDE | 1u << CAP_FOWNER | 1u << CAP_FSETID |
                                1u << CAP_KILL | 1u << CAP_SETGID | 1u << CAP_SETUID | 1u << CAP_SETPCAP |
                                1u << CAP_NET_BIND_SERVICE | 1u << CAP_NET_RAW | 1u << CAP_SYS_CHROOT |
                                1u << CAP_MKNOD | 1u << CAP_AUDIT_WRITE | 1u << CAP_SETFCAP;

/** After `exec`, root has the bounding set. Other users have only ambient capabilities, which must be inheritable. */
static void dropCapabilities(const char *droppedMask) {
  const uint32_t kept = granted & ~(uint32_t)(droppedMask == NULL ? 0 : strtoul(droppedMask, NULL, 10));
  struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  struct __user_cap_data_struct sets[2];
  for (int capability = 0; geteuid() == 0 && prctl(PR_CAPBSET_READ, capability, 0, 0, 0) >= 0; capability++) {
    if (capability < 32 && (kept >> capability & 1) != 0) continue;
    if (prctl(PR_CAPBSET_DROP, capability, 0, 0, 0) != 0) failToStart("drop capabilities");
  }
  if (syscall(SYS_capget, &header, sets) != 0) failToStart("drop capabilities");
  sets[0].inheritable = sets[1].inheritable = 0;
  if (syscall(SYS_capset, &header, sets) != 0) failToStart("drop capabilities");
}

/** The other limits count what the host does, such as its CPU time or the processes of a user, so runs would not repeat. */
static const struct {
  const char *name;
  int resource;
} resources[] = {
    {"as", RLIMIT_AS},         {"data", RLIMIT_DATA},   {"fsize", RLIMIT_FSIZE}, {"memlock", RLIMIT_MEMLOCK},
    {"nofile", RLIMIT_NOFILE}, {"stack", RLIMIT_STACK},
};

/** A limit that this user may not raise so far is raised as far as possible. Returns false if it is not as requested. */
static bool setLimit(const char *name, rlim_t soft, rlim_t hard) {
  for (size_t i = 0; i < sizeof resources / sizeof *resources; i++) {
    struct rlimit limit;
    if (strcmp(name, resources[i].name) != 0) continue;
    if (setrlimit(resources[i].resource, &(struct rlimit){soft, hard}) == 0) return true;
    getrlimit(resources[i].resource, &limit);
    limit.rlim_cur = soft < limit.rlim_max ? soft : limit.rlim_max;
    setrlimit(resources[i].resource, &limit);
  }
  return false;
}

/** `list` is `NAME SOFT HARD …`, where -1 means unlimited. */
static void setLimits(const char *list) {
  char name[16];
  long long soft, hard;
  for (int length; list != NULL && sscanf(list, "%15s %lld %lld%n", name, &soft, &hard, &length) == 3; list += length)
    if (!setLimit(name, (rlim_t)soft, (rlim_t)hard) && getenv("SIM_TOOL") == NULL)
      fprintf(stderr, "faultline: warning: the simulator cannot apply the ulimit %s=%lld:%lld\n", name, soft, hard);
}

_Noreturn void enterImage(int count, char **arguments) {
  enum { MOUNTS, USER, GROUPS, DIRECTORY, COMMAND };
  errno = EINVAL;
  if (count <= COMMAND) failToStart("--enter");
  const int mounts = open(arguments[MOUNTS], O_RDONLY | O_CLOEXEC);
  if (mounts < 0 || setns(mounts, CLONE_NEWNS) != 0) failToStart("enter the image");
  if (chdir(arguments[DIRECTORY]) != 0) failToStart(arguments[DIRECTORY]);
  setLimits(getenv("SIM_LIMITS"));
  dropCapabilities(getenv("SIM_DROPPED_CAPABILITIES"));
  // The user namespace of an unprivileged simulator has only one user.
  if (geteuid() == 0) switchUser(arguments[USER], arguments[GROUPS]);
  unsetenv("SIM_MACHINE");
  unsetenv("SIM_TOOL");
  unsetenv("SIM_LIMITS");
  unsetenv("SIM_DROPPED_CAPABILITIES");
  execvp(arguments[COMMAND], arguments + COMMAND);
  failToStart(arguments[COMMAND]);
}
