#include "syscalls/output-devices.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "disk/name-calls.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { NO_OUTPUT = -1 };

/** In a container, process 1 has the container's output. */
static int outputNamed(const char *path) {
  static const char *const directories[] = {"/dev/fd/", "/proc/self/fd/", "/proc/1/fd/"};
  if (strcmp(path, "/dev/stdout") == 0) return STDOUT_FILENO;
  if (strcmp(path, "/dev/stderr") == 0) return STDERR_FILENO;
  for (size_t i = 0; i < sizeof directories / sizeof *directories; i++) {
    if (!startsWith(path, directories[i])) continue;
    const char *number = path + strlen(directories[i]);
    return strcmp(number, "1") == 0 ? STDOUT_FILENO : strcmp(number, "2") == 0 ? STDERR_FILENO : NO_OUTPUT;
  }
  return NO_OUTPUT;
}

/** Images often link a log file to one of those names. */
static int outputLinkedFrom(const Thread *thread, const char *path) {
  char link[4200], target[32];
  if (thread->process->container == NULL || path[0] != '/') return NO_OUTPUT;
  snprintf(link, sizeof link, "/proc/%d/root%.4096s", thread->tid, path);
  return readLink(link, target, sizeof target) ? outputNamed(target) : NO_OUTPUT;
}

bool openOutputDevice(Thread *thread, const char *path) {
  const u64 flags = openArguments(thread).flags;
  if (isOnController(thread) || (flags & O_ACCMODE) == O_RDONLY) return false;
  int output = outputNamed(path);
  if (output == NO_OUTPUT && (output = outputLinkedFrom(thread, path)) == NO_OUTPUT) return false;
  changeCall(thread, SYS_fcntl, (Arguments){{(u64)output, (flags & O_CLOEXEC) != 0 ? F_DUPFD_CLOEXEC : F_DUPFD}}, NULL);
  return true;
}
