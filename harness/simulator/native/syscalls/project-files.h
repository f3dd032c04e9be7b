// The user's project, which is another checkout on each machine. Nodes do not see its bytecode cache, and the
// summary lists the files that were opened, so that a replay that differs can name the one that has changed.
#ifndef SYSCALLS_PROJECT_FILES_H
#define SYSCALLS_PROJECT_FILES_H

#include <stdio.h>

#include "cluster/thread.h"

/** The project's real directory, which may be NULL. Processes also reach it below `host` in the simulation's root. */
void setProject(const char *directory, const char *root);

/** Whether it is Python's cache of the project's code, which comes and goes although no source changes. */
bool isHiddenCache(const Thread *thread, const char *path);

/** Call this when the thread opens an absolute path. Lists it if it is in the project, even if no file is there. */
void noteOpened(const Thread *thread, const char *path);
/** Lists a file outside the project. */
void noteInput(const Thread *thread, const char *path);
/** Writes the paths as a JSON list. */
void writeOpenedFiles(FILE *file);

#endif
