// Synthesizes the files that describe the machine and its processes: /proc, /sys and parts of /etc.
#ifndef SYSCALLS_SYSTEM_FILES_H
#define SYSCALLS_SYSTEM_FILES_H

#include "cluster/thread.h"

enum { REAL_FILE = -1, NO_SUCH_FILE = -2 };

/** The number of CPUs that processes see. */
extern int cpuCount;

/** Returns the length of the text, or one of the above. */
int systemFile(Thread *thread, const char *path, char *to, int size);

#endif
