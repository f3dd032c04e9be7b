// `faultline-simulator --enter MOUNTS UID GIDS DIRECTORY COMMAND…` runs inside the simulation, as a node's process. It moves
// into an image's mount namespace (see image-mounts.h), drops to a container's capabilities, and runs a command
// from that image.
#ifndef SANDBOX_ENTER_IMAGE_H
#define SANDBOX_ENTER_IMAGE_H

/** `arguments` are those after `--enter`. GIDS is a comma-separated list that starts with the primary group. */
_Noreturn void enterImage(int count, char **arguments);

#endif
