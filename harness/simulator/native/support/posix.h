// Small wrappers for the simulator's own system calls.
#ifndef SUPPORT_POSIX_H
#define SUPPORT_POSIX_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/stat.h>
#include <sys/types.h>

/** Like waitpid, but retries when the simulator's own timer interrupts it. */
pid_t awaitStop(pid_t pid, int *status);

// These access another process's memory, and return false unless they can access all of it.
bool readProcess(pid_t pid, uint64_t from, void *to, size_t size);
bool writeProcess(pid_t pid, uint64_t to, const void *from, size_t size);

/** Reads a symbolic link in /proc. Returns false if it does not exist. */
bool readLink(const char *link, char *to, size_t size);
/** Declares a descriptor that is closed when it goes out of scope. */
#define CLOSED_AT_END __attribute__((cleanup(closeDescriptor))) const int
void closeDescriptor(const int *descriptor);

/** Reads a whole file as text. Returns -1 on failure. */
int readFile(const char *path, char *to, int size);

/** Identifies a file's content, which an upgrade may overwrite in place. It has no device, because each mount of an image has another. */
typedef struct {
  uint64_t inode, size, seconds, nanoseconds;
} FileVersion;

FileVersion versionOf(const struct stat *file);
bool isVersionOf(const FileVersion *version, const struct stat *file);

bool startsWith(const char *text, const char *start);
/** Whether the path is the directory or below it. */
bool isWithin(const char *path, const char *directory);

#endif
