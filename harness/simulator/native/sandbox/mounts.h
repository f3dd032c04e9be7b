// Gives each machine its own /tmp, /dev/shm, /run and shared memory, so that one machine's files cannot affect another.
#ifndef SANDBOX_MOUNTS_H
#define SANDBOX_MOUNTS_H

#include <stdbool.h>

/** Keeps a file or directory visible even if something is mounted over it. */
void keepPath(const char *path);
/** From now on, machines get mounts of their own. */
void useMounts(void);
bool hasOwnMounts(void);
/** A descriptor of a new mount namespace; -1 without `useMounts`. */
int openMounts(void);
/** Like `openMounts`, with the mounts that `setUp` creates in a child process. */
int openMountsWith(void (*setUp)(const void *), const void *argument);
/** Empties the machine's private mounts, as a reboot would. */
void renewMounts(int *mounts);
/** A descriptor of a new namespace for System V shared memory and semaphores; -1 without `useMounts`. */
int openIpcNamespace(void);
/** Called in a child process just before exec. */
void enterMounts(int mounts);
/** Mounts a tmpfs that is empty except for the paths given to `keepPath`. */
void mountMemory(const char *path, const char *mode);
/** Shows the file or directory `original` at `path`, and closes that descriptor. */
void bindMount(const char *path, int original);
void makeParentDirectories(const char *path);

#endif
