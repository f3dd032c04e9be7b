#include "proc.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char text[8192];

// Reads the start of the file into `text`, and returns the number of bytes.
static size_t readProcFile(pid_t thread, const char *name) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/%s", thread, name);
  int file = open(path, O_RDONLY | O_CLOEXEC);
  ssize_t size = file < 0 ? 0 : read(file, text, sizeof text - 1);
  if (file >= 0) close(file);
  if (size < 0) size = 0;
  text[size] = '\0';
  return size;
}

long statusField(pid_t thread, const char *name) {
  char label[32];
  snprintf(label, sizeof label, "\n%s:", name);
  readProcFile(thread, "status");
  const char *line = strstr(text, label);
  return line == NULL ? -1 : atol(line + strlen(label));
}

// An exiting thread releases its memory before it becomes a zombie.
bool hasExited(pid_t thread) { return statusField(thread, "VmSize") < 0; }

bool resumeAddress(pid_t thread, uint64_t *address) {
  readProcFile(thread, "syscall");
  const char *lastField = strrchr(text, ' ');
  *address = lastField == NULL ? 0 : strtoull(lastField, NULL, 16);
  return strncmp(text, "running", 7) != 0;
}

// Go's linker puts a build ID note (type 4, name "Go") near the start of the file.
bool isGoBinary(pid_t pid) { return memmem(text, readProcFile(pid, "exe"), "\4\0\0\0Go\0\0", 8) != NULL; }

const char *processName(pid_t pid) {
  readProcFile(pid, "comm");
  text[strcspn(text, "\n")] = '\0';
  return text;
}
