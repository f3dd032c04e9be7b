// Intercepts files that would vary between runs or reveal the real host.
#ifndef SYSCALLS_FILES_H
#define SYSCALLS_FILES_H

#include "scheduler/thread.h"

/** `directory` is hidden from users, and holds the substitute files. */
void prepareFiles(const char *directory);

void callOpen(Thread *thread);
void callStat(Thread *thread);
void callStatx(Thread *thread);
void callStatfs(Thread *thread);

#endif
