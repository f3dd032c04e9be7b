// Files that would differ from run to run, or tell of the real machine.
#ifndef SYSCALLS_FILES_H
#define SYSCALLS_FILES_H

#include "scheduler/thread.h"

/** `folder` is hidden from users, and holds the files that programs get in place of others. */
void prepareFiles(const char *folder);

void callOpen(Thread *thread);
void callStat(Thread *thread);
void callStatx(Thread *thread);
void callStatfs(Thread *thread);

#endif
