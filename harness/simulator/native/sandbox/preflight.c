#include "sandbox/preflight.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/utsname.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sandbox/sandbox.h"
#include "support/fail.h"
#include "support/posix.h"

static bool isKernelOld(void) {
  struct utsname system;
  int major = 0, minor = 0;
  uname(&system);
  sscanf(system.release, "%d.%d", &major, &minor);
  return major < 5 || (major == 5 && minor < 9);
}

/** Tests the ptrace operations that the simulator needs on a child process. */
static bool canTrace(void) {
  int status;
  const pid_t child = fork();
  if (child < 0) failCall("fork");
  if (child == 0)
    for (;;) pause();
  const int pidfd = (int)syscall(SYS_pidfd_open, child, 0);
  const int descriptor = (int)syscall(SYS_pidfd_getfd, pidfd, STDERR_FILENO, 0);
  const bool isAttached = ptrace(PTRACE_SEIZE, child, 0, 0) == 0;
  const int error = errno;
  kill(child, SIGKILL);
  awaitStop(child, &status);
  close(descriptor);
  close(pidfd);
  errno = error;
  return descriptor >= 0 && isAttached;
}

void requireTracing(void) {
  if (canTrace()) return;
  if (isKernelOld()) fail("this kernel is too old: 5.9 or newer is needed");
  fail("cannot trace processes here (%s); in a container, add --cap-add SYS_PTRACE", strerror(errno));
}

/** The message of `check` goes to standard error as in a run. */
static bool passes(void (*check)(const char *root), const char *root) {
  int status;
  const pid_t child = fork();
  if (child < 0) failCall("fork");
  if (child == 0) {
    check(root);
    _exit(0);
  }
  awaitStop(child, &status);
  return status == 0;
}

static void tryTracing(const char *root) {
  (void)root;
  requireTracing();
}

int checkMachine(const char *root, bool hasNamespaces) {
  const bool traces = passes(tryTracing, root);
  const bool separates = !hasNamespaces || passes(tryNamespaces, root);
  return traces && separates ? 0 : SIMULATOR_FAILED;
}
