// Ends threads and processes, and wakes the threads that wait for them.
#ifndef BLOCKING_EXITS_H
#define BLOCKING_EXITS_H

#include "cluster/thread.h"

/** Records a thread's exit, and its process's if it was the last thread. */
void markThreadExited(Thread *thread);
void killProcess(Process *process);
void killMachine(Machine *machine);
/** Waits until all threads of an exiting process are gone. */
void reapProcess(Process *process);
/** Wakes the parent that is blocked in vfork. */
void releaseVforkParent(Process *process);

/** Handles a `waitpid` status for a thread other than the running one. */
void noticeOther(pid_t tid, int status);
/** Waits for a new thread's first stop. */
void awaitFirstStop(pid_t tid);

#endif
