// What programs read about their machine and about processes: /proc, /sys and some files of /etc.
#ifndef SYSCALLS_SYSTEM_FILES_H
#define SYSCALLS_SYSTEM_FILES_H

#include "scheduler/thread.h"

enum { REAL_FILE = -1, NO_SUCH_FILE = -2 };

/** How many processors programs believe in. */
extern int cpuCount;

/** Returns the length of the text, or one of the above. */
int systemFile(Thread *thread, const char *path, char *to, int size);

#endif
