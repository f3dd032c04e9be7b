#include "sandbox/enter-image.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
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
  if (setgroups(count, groups) != 0 || setgid(groups[0]) != 0 || setuid((uid_t)strtoul(user, NULL, 10)) != 0)
    failToStart("switch to the image's user");
}

_Noreturn void enterImage(int count, char **arguments) {
  enum { MOUNTS, USER, GROUPS, DIRECTORY, COMMAND };
  errno = EINVAL;
  if (count <= COMMAND) failToStart("--enter");
  const int mounts = open(arguments[MOUNTS], O_RDONLY | O_CLOEXEC);
  if (mounts < 0 || setns(mounts, CLONE_NEWNS) != 0) failToStart("enter the image");
  if (chdir(arguments[DIRECTORY]) != 0) failToStart(arguments[DIRECTORY]);
  // The user namespace of an unprivileged simulator has only one user.
  if (geteuid() == 0 && (strcmp(arguments[USER], "0") != 0 || strcmp(arguments[GROUPS], "0") != 0))
    switchUser(arguments[USER], arguments[GROUPS]);
  execvp(arguments[COMMAND], arguments + COMMAND);
  failToStart(arguments[COMMAND]);
}
