#include "sandbox/process-context.h"

#include <fcntl.h>
#include <grp.h>
#include <linux/capability.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "support/fail.h"
#include "support/posix.h"

char **readStrings(pid_t pid, const char *file) {
  char path[64], **strings = NULL, *next;
  int count = 0;
  snprintf(path, sizeof path, "/proc/%d/%s", pid, file);
  FILE *input = fopen(path, "re");
  if (input == NULL) failCall(path);
  for (size_t size; next = NULL, size = 0, getdelim(&next, &size, 0, input) > 0;) {
    strings = grow(strings, count, sizeof *strings);
    strings[count++] = next;
  }
  free(next);
  fclose(input);
  strings = grow(strings, count, sizeof *strings);
  strings[count] = NULL;
  return strings;
}

void freeStrings(char **strings) {
  for (char **each = strings; *each != NULL; each++) free(*each);
  free(strings);
}

static const char *valueOf(const char *status, const char *name) {
  const char *line = strstr(status, name);
  return line == NULL ? "" : line + strlen(name);
}

bool readRights(pid_t pid, Rights *rights) {
  char path[64], status[4096];
  snprintf(path, sizeof path, "/proc/%d/status", pid);
  *rights = (Rights){0};
  if (readFile(path, status, sizeof status) < 0) return false;
  const char *groups = valueOf(status, "\nGroups:");
  for (int length; sscanf(groups, "%u%n", &rights->groups[rights->groupCount], &length) == 1; groups += length)
    if (++rights->groupCount == MAX_CONTEXT_GROUPS) return false;
  return sscanf(valueOf(status, "\nUid:"), "%u", &rights->user) == 1 &&
         sscanf(valueOf(status, "\nGid:"), "%u", &rights->group) == 1;
}

static int openOfProcess(pid_t pid, const char *name, int flags) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/%s", pid, name);
  return open(path, flags | O_CLOEXEC);
}

bool enterFilesOf(pid_t pid) {
  CLOSED_AT_END mounts = openOfProcess(pid, "ns/mnt", O_RDONLY);
  CLOSED_AT_END directory = openOfProcess(pid, "cwd", O_PATH);
  return setns(mounts, CLONE_NEWNS) == 0 && fchdir(directory) == 0;
}

bool takeRights(const Rights *rights) {
  struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  const struct __user_cap_data_struct none[2] = {0};
  // The user namespace of an unprivileged simulator has only one user.
  const bool isUser = geteuid() != 0 || (setgroups((size_t)rights->groupCount, rights->groups) == 0 &&
                                         setgid(rights->group) == 0 && setuid(rights->user) == 0);
  return isUser && syscall(SYS_capset, &header, none) == 0;
}
