#include "initdb/side-simulation.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "cluster/clock.h"
#include "sandbox/sandbox.h"
#include "support/fail.h"
#include "support/file-tree.h"
#include "support/posix.h"

enum { MAX_PATH = 400, OWN_ARGUMENTS = 16 };

/** Returns the option that names the copy. It comes last, so it overrides the process's own. */
static char *copyPassword(const Invocation *invocation, const char *scratch) {
  static char option[MAX_PATH];
  snprintf(option, sizeof option, "--pwfile=%s/password", scratch);
  const int file = open(strchr(option, '=') + 1, O_WRONLY | O_CREAT | O_EXCL, 0644);
  if (write(file, invocation->password, (size_t)invocation->passwordSize) != invocation->passwordSize) _exit(1);
  return option;
}

_Noreturn static void becomeSimulator(const Invocation *invocation, const char *scratch, const char *summary) {
  char pid[16], **own = readStrings(invocation->pid, "cmdline");
  int count = 0;
  while (own[count] != NULL) count++;
  snprintf(pid, sizeof pid, "%d", invocation->pid);
  const char *const start[] = {"faultline-simulator", "--seed", "0", "--root", scratch, "--directory", ".", "--summary",
                               summary, "--in-place-of", pid, "--", invocation->program};
  char **arguments = allocate((size_t)(count + OWN_ARGUMENTS) * sizeof *arguments), **next = arguments;
  next = mempcpy(next, start, sizeof start);
  next = mempcpy(next, own + 1, (size_t)(count - 1) * sizeof *own);
  if (invocation->passwordSize >= 0) *next = copyPassword(invocation, scratch);
  dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
  syscall(SYS_close_range, 3, ~0u, 0);
  keepRights();
  execv("/proc/self/exe", arguments);
  _exit(1);
}

static bool readOutput(int file, char *to, size_t room) {
  const ssize_t size = pread(file, to, room, 0);
  return size >= 0 && (size_t)size < room;
}

static bool readDuration(const char *summary, u64 *duration) {
  char text[1024];
  const char *member = readFile(summary, text, sizeof text) > 0 ? strstr(text, "\"simulatedMs\":") : NULL;
  if (member != NULL) *duration = strtoull(strchr(member, ':') + 1, NULL, 10) * MILLISECONDS;
  return member != NULL;
}

bool simulateAside(const Invocation *invocation, const char *scratch, Outcome *outcome) {
  char summary[MAX_PATH];
  int status;
  snprintf(summary, sizeof summary, "%s/summary", scratch);
  CLOSED_AT_END output = memfd_create("output", MFD_CLOEXEC);
  CLOSED_AT_END errors = memfd_create("errors", MFD_CLOEXEC);
  if (output < 0 || errors < 0 || mkdir(scratch, 0777) != 0 || chmod(scratch, 0777) != 0) failCall(scratch);
  const pid_t child = fork();
  if (child < 0) failCall("fork");
  if (child == 0) {
    dup2(output, STDOUT_FILENO);
    dup2(errors, STDERR_FILENO);
    becomeSimulator(invocation, scratch, summary);
  }
  awaitStop(child, &status);
  *outcome = (Outcome){0};
  const size_t room = sizeof *outcome->outputs;
  const bool isDone = status == 0 && readDuration(summary, &outcome->duration) &&
                      readOutput(output, outcome->outputs[0], room) && readOutput(errors, outcome->outputs[1], room);
  if (!removeDirectory(AT_FDCWD, scratch)) failCall(scratch);
  return isDone;
}
