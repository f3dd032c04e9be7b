// Intercepts files that would vary between runs or reveal the real host.
#ifndef SYSCALLS_FILES_H
#define SYSCALLS_FILES_H

#include "cluster/thread.h"
#include "cluster/triggers.h"

/** `directory` is hidden from users, and holds the substitute files. `executor` handles opens of `/sim/COMMAND`. */
void prepareFiles(const char *directory, Executor executor);

void callOpen(Thread *thread);
void callStat(Thread *thread);
void callStatx(Thread *thread);
void callStatfs(Thread *thread);

#endif
