#include "support/output.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "support/fail.h"

static int files[2] = {-1, -1}; // for standard output and standard error
static off_t passed[2];
static pid_t owner;

static int openOutput(const char *directory, const char *name) {
  char path[300];
  snprintf(path, sizeof path, "%s/%s", directory, name);
  const int file = open(path, O_RDWR | O_CREAT | O_TRUNC | O_APPEND | O_CLOEXEC, 0666);
  if (file < 0) failCall(path);
  return file;
}

/** If stdout and stderr go to the same place, their order must be preserved. */
static bool areJoined(void) {
  struct stat output, errors;
  return fstat(STDOUT_FILENO, &output) == 0 && fstat(STDERR_FILENO, &errors) == 0 && output.st_dev == errors.st_dev &&
         output.st_ino == errors.st_ino;
}

void openOutputs(const char *directory) {
  files[0] = openOutput(directory, "output");
  files[1] = areJoined() ? -1 : openOutput(directory, "errors");
  owner = getpid();
  atexit(passOutput);
}

void useOutputs(void) {
  dup2(files[0], STDOUT_FILENO);
  dup2(files[1] < 0 ? files[0] : files[1], STDERR_FILENO);
}

static void writeAll(int to, const char *bytes, size_t size) {
  while (size > 0) {
    const ssize_t part = write(to, bytes, size);
    if (part < 0 && errno == EINTR) continue;
    if (part < 0) return; // the reader is gone
    bytes += part;
    size -= (size_t)part;
  }
}

void passOutput(void) {
  static char bytes[65536];
  if (getpid() != owner) return;
  for (int i = 0; i < 2; i++) {
    for (ssize_t size; files[i] >= 0 && (size = pread(files[i], bytes, sizeof bytes, passed[i])) > 0; passed[i] += size)
      writeAll(i == 0 ? STDOUT_FILENO : STDERR_FILENO, bytes, (size_t)size);
  }
}
