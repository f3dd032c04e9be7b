// Copies and removes directory trees. No function follows symbolic links, and each returns false on failure.
#ifndef SUPPORT_FILE_TREE_H
#define SUPPORT_FILE_TREE_H

#include <stdbool.h>

/** Opens a subdirectory. Returns -1 on failure. */
int openDirectory(int parent, const char *name);
bool isEmptyDirectory(int directory);
/** Copies a directory's mode, files and subdirectories. It goes by name, so that every copy lists them in the same order. */
bool copyDirectory(int from, int to);
bool emptyDirectory(int directory);
/** Succeeds if the directory does not exist. */
bool removeDirectory(int parent, const char *name);

#endif
