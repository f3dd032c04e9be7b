// Runs PostgreSQL's `initdb` once for all runs that a simulator serves, because it takes a fifth of a typical trial.
//
// A process that starts it gets a copy of its files and output, and exits after the time that it took. The first run
// gets the same copy as later ones, and the original does not depend on any run, so no run can tell whether it is the first.
// The originals are kept in the sandbox's memory.
#ifndef INITDB_REUSE_H
#define INITDB_REUSE_H

#include "cluster/thread.h"

/** Each run starts without it. No fault can strike halfway through a copy, so it is only for times without faults. */
void setInitdbReuse(bool isOn);
/** Call this at the end of `exec`. */
void noticeInitdb(Thread *thread);

#endif
