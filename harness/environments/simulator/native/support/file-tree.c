#include "support/file-tree.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include "support/fail.h"
#include "support/posix.h"

typedef bool (*Visitor)(int directory, const char *name, int other);

int openDirectory(int parent, const char *name) {
  return openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
}

static int byName(const void *a, const void *b) {
  return strcmp(*(char *const *)a, *(char *const *)b);
}

/** Visits the entries by name, until a visit fails. */
static bool visitAll(int directory, Visitor visit, int other) {
  char **names = NULL;
  int count = 0;
  DIR *entries = fdopendir(openDirectory(directory, "."));
  if (entries == NULL) return false;
  for (const struct dirent *entry; (entry = readdir(entries)) != NULL;) {
    if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0) continue;
    names = grow(names, count, sizeof *names);
    names[count++] = strdup(entry->d_name);
  }
  closedir(entries);
  if (count > 0) qsort(names, (size_t)count, sizeof *names, byName);
  bool isDone = true;
  for (int i = 0; i < count; i++) {
    isDone = isDone && visit(directory, names[i], other);
    free(names[i]);
  }
  free(names);
  return isDone;
}

static bool refuseEntry(int directory, const char *name, int other) {
  (void)directory, (void)name, (void)other;
  return false;
}

bool isEmptyDirectory(int directory) {
  return visitAll(directory, refuseEntry, -1);
}

static bool copyEntry(int from, const char *name, int to) {
  struct stat file;
  CLOSED_AT_END source = openat(from, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  if (fstat(source, &file) != 0) return false;
  if (S_ISDIR(file.st_mode)) {
    CLOSED_AT_END target = mkdirat(to, name, 0700) == 0 ? openDirectory(to, name) : -1;
    return copyDirectory(source, target);
  }
  CLOSED_AT_END target = S_ISREG(file.st_mode) ? openat(to, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600) : -1;
  for (off_t done = 0; done < file.st_size;)
    if (sendfile(target, source, &done, (size_t)(file.st_size - done)) <= 0) return false;
  return fchmod(target, file.st_mode & 0777) == 0;
}

bool copyDirectory(int from, int to) {
  struct stat directory;
  return fstat(from, &directory) == 0 && visitAll(from, copyEntry, to) && fchmod(to, directory.st_mode & 0777) == 0;
}

static bool removeEntry(int directory, const char *name, int other) {
  (void)other;
  return unlinkat(directory, name, 0) == 0 || (errno == EISDIR && removeDirectory(directory, name));
}

bool emptyDirectory(int directory) {
  return visitAll(directory, removeEntry, -1);
}

bool removeDirectory(int parent, const char *name) {
  CLOSED_AT_END directory = openDirectory(parent, name);
  if (directory < 0) return errno == ENOENT;
  return emptyDirectory(directory) && unlinkat(parent, name, AT_REMOVEDIR) == 0;
}
