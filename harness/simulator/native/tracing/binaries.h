// The executables and shared libraries that nodes have run. A replay that differs checks whether one of them has changed.
#ifndef TRACING_BINARIES_H
#define TRACING_BINARIES_H

#include <stdio.h>

#include "cluster/thread.h"

/** `link` is a symbolic link in /proc that leads to the file. */
void noteBinary(const Thread *thread, const char *link);
/** Writes their paths as a JSON list. */
void writeBinaries(FILE *file);

#endif
