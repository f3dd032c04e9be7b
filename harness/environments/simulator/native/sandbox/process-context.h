// Reads a process's arguments, environment and user, and lets another process work in its place.
#ifndef SANDBOX_PROCESS_CONTEXT_H
#define SANDBOX_PROCESS_CONTEXT_H

#include <stdbool.h>
#include <sys/types.h>

enum { MAX_CONTEXT_GROUPS = 64 };

typedef struct {
  uid_t user;
  gid_t group, groups[MAX_CONTEXT_GROUPS];
  int groupCount;
} Rights;

/** Reads `cmdline` or `environ` into an array that ends with NULL. Release it with `freeStrings`. */
char **readStrings(pid_t pid, const char *file);
void freeStrings(char **strings);
bool readRights(pid_t pid, Rights *rights);

/** Moves the caller to the process's mount namespace and working directory. */
bool enterFilesOf(pid_t pid);
/** Makes the caller this user, without any capability. */
bool takeRights(const Rights *rights);

#endif
