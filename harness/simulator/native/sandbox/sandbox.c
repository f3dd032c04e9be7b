#include "sandbox/sandbox.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <sched.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sandbox/mounts.h"
#include "sandbox/project-view.h"
#include "support/fail.h"
#include "support/posix.h"

static pid_t inner;
static bool hasUserNamespace;

static void passOn(int signal) {
  kill(inner, signal);
}

static void writeLine(const char *path, const char *line) {
  const int file = open(path, O_WRONLY | O_CLOEXEC);
  if (file < 0 || write(file, line, strlen(line)) != (ssize_t)strlen(line)) failCall(path);
  close(file);
}

/** A non-root user has the necessary capabilities only in a user namespace. The UID stays the same inside it. */
static void becomeOwner(void) {
  const uid_t user = geteuid();
  const gid_t group = getegid();
  char line[64];
  if (user == 0) return;
  if (unshare(CLONE_NEWUSER) != 0)
    fail("unprivileged users cannot create namespaces here (%s); run it with sudo", strerror(errno));
  writeLine("/proc/self/setgroups", "deny");
  snprintf(line, sizeof line, "%u %u 1", user, user);
  writeLine("/proc/self/uid_map", line);
  snprintf(line, sizeof line, "%u %u 1", group, group);
  writeLine("/proc/self/gid_map", line);
  prctl(PR_SET_DUMPABLE, 1); // otherwise /proc/PID belongs to root
  hasUserNamespace = true;
}

void keepRights(void) {
  const unsigned rights[] = {CAP_SYS_ADMIN, CAP_SYS_CHROOT, CAP_SYS_PTRACE};
  struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  struct __user_cap_data_struct data[2];
  if (!hasUserNamespace) return;
  if (syscall(SYS_capget, &header, data) != 0) failCall("capget");
  for (int i = 0; i < 3; i++) data[0].inheritable |= 1u << rights[i];
  if (syscall(SYS_capset, &header, data) != 0) failCall("capset");
  for (int i = 0; i < 3; i++)
    if (prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, rights[i], 0, 0) != 0) failCall("PR_CAP_AMBIENT_RAISE");
}

/** Returns a descriptor of the directory, which stays reachable when something is mounted over its path. */
static int openOut(const char *out) {
  if (out == NULL) return -1;
  if (mkdir(out, 0777) != 0 && errno != EEXIST) failCall(out);
  const int directory = open(out, O_PATH | O_DIRECTORY | O_CLOEXEC);
  if (directory < 0) failCall(out);
  return directory;
}

static bool runTool(char *const arguments[]) {
  int status;
  const pid_t child = fork();
  if (child < 0) failCall("fork");
  if (child == 0) {
    prctl(PR_SET_TSC, PR_TSC_ENABLE); // the trap survives `exec`, and the dynamic loader reads the counter
    execvp(arguments[0], arguments);
    _exit(127);
  }
  awaitStop(child, &status);
  return status == 0;
}

/** Root in a container may create devices and setuid files, which do nothing there. They must not reach the host. */
static void disarmFiles(const char *root) {
  char containers[300], controller[300];
  snprintf(containers, sizeof containers, "%s/.images", root);
  snprintf(controller, sizeof controller, "%s/controller", root);
  if (access(containers, F_OK) != 0) return;
  char *const disarm[] = {"find", controller, "(", "-type", "b", "-o", "-type", "c", ")", "-delete", "-o", "-type", "f",
                          "-perm", "/6000", "-exec", "chmod", "ug-s", "{}", "+", NULL};
  if (geteuid() == 0 && !runTool(disarm)) fail("cannot inspect the files in %s", controller);
}

static void copyTo(int out, const char *root) {
  char from[300], to[64];
  if (out < 0) return;
  disarmFiles(root);
  snprintf(from, sizeof from, "%s/controller/.", root);
  snprintf(to, sizeof to, "/proc/self/fd/%d/", out);
  // A directory that a virtual machine shares with its host may not hold sockets.
  if (!runTool((char *[]){"find", from, "-type", "s", "-delete", NULL})) fail("cannot inspect the files in %s", from);
  fcntl(out, F_SETFD, 0); // `cp` inherits it
  if (!runTool((char *[]){"cp", "-a", from, to, NULL}))
    fail("cannot copy the run's files out of %s/controller", root);
}

void moveRunFiles(const char *root, const char *out) {
  char controller[300], hidden[300];
  CLOSED_AT_END directory = openOut(out);
  copyTo(directory, root);
  snprintf(controller, sizeof controller, "%s/controller", root);
  snprintf(hidden, sizeof hidden, "%s/.machines", root);
  char *const remove[] = {"find", controller, hidden, "-mindepth", "1", "(", "!", "-path", "*/.machines/*",
                          "-o",   "-name",    "removed-*", ")", "-delete", NULL};
  if (!runTool(remove)) fail("cannot empty %s", controller);
}

/** Removes the files of this run or an earlier one. */
static void removeFiles(const char *root) {
  char controller[300], hidden[300], views[300];
  snprintf(controller, sizeof controller, "%s/controller", root);
  snprintf(hidden, sizeof hidden, "%s/.machines", root);
  snprintf(views, sizeof views, "%s/host", root);
  if (!runTool((char *[]){"rm", "-rf", controller, hidden, views, NULL})) fail("cannot empty %s", root);
}

static void makeControllerDirectory(const char *root) {
  char path[300];
  umask(0);
  snprintf(path, sizeof path, "%s/controller", root);
  if (mkdir(path, 0777) != 0 && errno != EEXIST) failCall(path);
  umask(022);
}

/** Like `fork`, but the child is the first process in a new PID namespace. */
static pid_t forkInto(unsigned long namespaces) {
  return (pid_t)syscall(SYS_clone, namespaces | SIGCHLD, 0, 0, 0, 0);
}

static void beginInner(void) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  setsid();
  if (mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, NULL) != 0) failCall("mount /proc");
  const int queue = open("/proc/sys/net/unix/max_dgram_qlen", O_WRONLY | O_CLOEXEC);
  if (queue >= 0 && write(queue, "10000", 5) < 0) errno = 0; // more datagrams are lost then
  close(queue);
}

static int awaitEnd(void) {
  int status;
  const int signals[] = {SIGINT, SIGTERM, SIGHUP};
  for (int i = 0; i < 3; i++) signal(signals[i], passOn);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  awaitStop(inner, &status);
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

/** Mounts an empty tmpfs at `root`. */
static void enterNamespaces(const char *root) {
  becomeOwner();
  // AppArmor may let non-root users create a user namespace, but deny them capabilities in it.
  // Private mounts would keep a disk in use after the host has unmounted it, and block a power loss in a Docker test.
  if (unshare(CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWIPC | CLONE_NEWUTS) != 0 ||
      mount("none", "/", NULL, MS_REC | MS_SLAVE, NULL) != 0)
    fail("cannot create namespaces here (%s); run it with sudo, or in a fresh container with --no-namespaces",
         strerror(errno));
  mountMemory(root, "mode=777");
}

void tryNamespaces(const char *root) {
  int status;
  enterNamespaces(root);
  const pid_t child = forkInto(CLONE_NEWPID | CLONE_NEWNS);
  if (child < 0) failCall("create a PID namespace");
  if (child == 0) {
    beginInner();
    _exit(0);
  }
  awaitStop(child, &status);
  if (status != 0) exit(SIMULATOR_FAILED); // the child has said why
}

int runInSandbox(const char *root, const char *out, int (*simulate)(void)) {
  const int directory = openOut(out);
  enterNamespaces(root);
  makeControllerDirectory(root);
  createViews(true);
  useMounts();
  inner = forkInto(CLONE_NEWPID | CLONE_NEWNS);
  if (inner < 0) failCall("create a PID namespace");
  if (inner == 0) {
    beginInner();
    _exit(simulate());
  }
  const int code = awaitEnd();
  copyTo(directory, root);
  return code;
}

bool hasFixedProcessNumbers(void) {
  return getpid() == 1;
}

int runInPlace(const char *root, const char *out, int (*simulate)(void)) {
  const int directory = openOut(out), place = open(root, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (place < 0) failCall(root);
  if (flock(place, LOCK_EX | LOCK_NB) != 0) {
    if (errno != EWOULDBLOCK) failCall(root);
    return ROOT_IS_BUSY;
  }
  removeFiles(root);
  makeControllerDirectory(root);
  createViews(false);
  inner = fork();
  if (inner < 0) failCall("fork");
  if (inner == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    _exit(simulate());
  }
  const int code = awaitEnd();
  copyTo(directory, root);
  removeFiles(root);
  return code;
}
