// System calls that fail here although Linux has them. The run's summary lists those that the nodes made.
#ifndef TRACING_UNSUPPORTED_H
#define TRACING_UNSUPPORTED_H

#include <stdio.h>

#include "cluster/thread.h"

/** Answers the call with this error and records it. `what` names the call. */
void refuseUnsupported(Thread *thread, const char *what, int error);
/** Only records it. An `error` of 0 means that the call succeeded, but was ignored. */
void noteUnsupported(const Thread *thread, const char *what, int error);
/** Writes a JSON list with one entry for each machine, program and call. */
void writeUnsupported(FILE *file);

#endif
