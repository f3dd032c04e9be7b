// A probe is a SIGSTOP with which the simulator stops a running thread to look at it. Real time decides when one is sent,
// so it must have no effect on the run, even if the thread stops for another reason first.
#ifndef TRACING_PROBES_H
#define TRACING_PROBES_H

#include "cluster/thread.h"

void sendProbe(const Thread *thread);
/** Whether the thread has stopped for a probe, which may be from an earlier turn. `status` is from `waitpid`. */
bool isProbe(const Thread *thread, int status);
/** Call this at a probe's stop. A `poll` that it has cut short would fail, since the filter refuses `restart_syscall`. */
void repeatCutCall(const Thread *thread);
/**
 * Call this after a probe, if the thread has stopped with `status` instead. A trapped call is taken back, because a pending
 * signal would restart it or cut it short. Returns true in that case: the thread makes the call again when it resumes.
 */
bool takeBackCall(const Thread *thread, int status);

#endif
