#include "support/posix.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

pid_t awaitStop(pid_t pid, int *status) {
  pid_t found;
  do found = waitpid(pid, status, __WALL);
  while (found < 0 && errno == EINTR);
  return found;
}

bool readProcess(pid_t pid, uint64_t from, void *to, size_t size) {
  const struct iovec local = {to, size}, remote = {(void *)from, size};
  return process_vm_readv(pid, &local, 1, &remote, 1, 0) == (ssize_t)size;
}

bool writeProcess(pid_t pid, uint64_t to, const void *from, size_t size) {
  const struct iovec local = {(void *)(uintptr_t)from, size}, remote = {(void *)to, size};
  return process_vm_writev(pid, &local, 1, &remote, 1, 0) == (ssize_t)size;
}

void closeDescriptor(const int *descriptor) {
  if (*descriptor >= 0) close(*descriptor);
}

bool readLink(const char *link, char *to, size_t size) {
  const ssize_t length = readlink(link, to, size - 1);
  to[length < 0 ? 0 : length] = 0;
  return length >= 0;
}

int readFile(const char *path, char *to, int size) {
  const int file = open(path, O_RDONLY | O_CLOEXEC);
  if (file < 0) return -1;
  int length = 0;
  for (ssize_t part; length < size - 1 && (part = read(file, to + length, (size_t)(size - 1 - length))) > 0;)
    length += (int)part;
  to[length] = 0;
  close(file);
  return length;
}

FileVersion versionOf(const struct stat *file) {
  return (FileVersion){file->st_ino, (uint64_t)file->st_size, (uint64_t)file->st_mtim.tv_sec, (uint64_t)file->st_mtim.tv_nsec};
}

bool isVersionOf(const FileVersion *version, const struct stat *file) {
  const FileVersion actual = versionOf(file);
  return memcmp(version, &actual, sizeof actual) == 0;
}

bool startsWith(const char *text, const char *start) {
  return strncmp(text, start, strlen(start)) == 0;
}

bool isWithin(const char *path, const char *directory) {
  return startsWith(path, directory) && (path[strlen(directory)] == '/' || path[strlen(directory)] == 0);
}
