// Mount namespaces whose root is a container image. Each has a writable layer of its own, as a container does.
#ifndef SANDBOX_IMAGE_MOUNTS_H
#define SANDBOX_IMAGE_MOUNTS_H

#include <stdbool.h>
#include <stddef.h>

typedef struct Container Container;

/**
 * Creates a namespace, and a link to it named `mounts` in `layer`. A second call for the same layer keeps its files, as a
 * reboot does. `image` is the unpacked image, which is never modified. `layer` contains:
 *
 * - the directories `upper`, `work` and `root`, where `upper` has the mount points;
 * - the file `binds`, with a source, a target and flags such as `ro,noexec` for each bind mount, outer ones first. Each ends
 *   with a NUL.
 */
void createImageMounts(const char *image, const char *layer, bool hasReadOnlyRoot);
/** Unmounts all containers, and removes their layers and shared volumes from the simulation's root. Their processes must have exited. */
void removeContainers(const char *root);
/** NULL unless the descriptor refers to such a namespace. */
const Container *containerOfMounts(int descriptor);

/** Rewrites a canonical path in the container to the simulator's path of the same file. False: it is not on a disk. */
bool leaveContainer(const Container *container, char *path, size_t size);
/** If the path is in a writable layer: a directory on the same mount that the container cannot see. Otherwise NULL. */
const char *hiddenDirectoryFor(const char *path);

#endif
