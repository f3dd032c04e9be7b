// A node's output goes to a regular file, where a container engine or a service manager has a pipe. Opening
// /dev/stdout would truncate that file, or fail for lack of permission.
#ifndef SYSCALLS_OUTPUT_DEVICES_H
#define SYSCALLS_OUTPUT_DEVICES_H

#include "cluster/thread.h"

/** Called for `open`. Duplicates the descriptor instead and returns true if the path names a node's stdout or stderr. */
bool openOutputDevice(Thread *thread, const char *path);

#endif
