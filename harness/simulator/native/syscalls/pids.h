// Gives nodes and the controller separate ranges of PIDs, so that the controller's threads and children do not change the
// PIDs that nodes see. This needs a PID namespace.
#ifndef SYSCALLS_PIDS_H
#define SYSCALLS_PIDS_H

#include "cluster/thread.h"

void openPids(void);
/** The controller's next child will move to a node, and gets its PID from the nodes' range. */
void expectNodeProcess(void);
/** Handles clone, clone3, fork and vfork. */
void callClone(Thread *thread);
/** Called with the ID of each new thread or process. */
void noticePid(pid_t pid);

#endif
