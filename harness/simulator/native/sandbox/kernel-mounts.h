// A container's /proc, /sys and /dev. As in Docker, they give no access to the host's settings or devices.
#ifndef SANDBOX_KERNEL_MOUNTS_H
#define SANDBOX_KERNEL_MOUNTS_H

#include <stdbool.h>

/** Mounts them in the working directory, which is about to become the root. */
void mountKernelDirectories(void);
/** Whether a path, as /proc shows it for a descriptor, is in one of them or names anonymous memory. */
bool isKernelPath(const char *path);

#endif
