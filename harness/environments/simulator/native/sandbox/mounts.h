// Folders that each machine has for itself: /tmp, /dev/shm and /run. Names left there by one would change another.
#ifndef SANDBOX_MOUNTS_H
#define SANDBOX_MOUNTS_H

#include <stdbool.h>

/** A folder or file that programs still find where something is mounted over it. */
void keepPath(const char *path);
/** From now on, machines get mounts of their own. */
void useMounts(void);
/** A descriptor of a new mount namespace; -1 without `useMounts`. */
int openMounts(void);
/** They are empty again, as after a start of the machine. */
void renewMounts(int *mounts);
/** For a process that becomes a program. */
void enterMounts(int mounts);
/** Mounts a folder in memory, which is empty but for what `keepPath` named. */
void mountMemory(const char *path, const char *mode);

#endif
