// Mount namespaces whose root is a container image. Each has a writable layer of its own, as a container does.
#ifndef SANDBOX_IMAGE_MOUNTS_H
#define SANDBOX_IMAGE_MOUNTS_H

#include <stdbool.h>

typedef struct {
  const char *image; // the unpacked image, which is never modified
  const char *layer; // has the directories upper, work and root; upper contains all mount points
  const char *node;  // the node's directory, which is visible under the same path
  const char *root;  // the simulation's directory
} ImageDirectories;

/** Creates the namespace, and a link to it named `mounts` in the layer's directory. */
void createImageMounts(const ImageDirectories *directories);
/** Whether the descriptor refers to such a namespace. */
bool isImageMounts(int descriptor);

#endif
