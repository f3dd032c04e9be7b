// Intercepts files that would vary between runs or reveal the real host.
#ifndef SYSCALLS_FILES_H
#define SYSCALLS_FILES_H

#include "scheduler/thread.h"

/** `folder` is hidden from users, and holds the substitute files. */
void prepareFiles(const char *folder);

void callOpen(Thread *thread);
void callStat(Thread *thread);
void callStatx(Thread *thread);
void callStatfs(Thread *thread);

#endif
