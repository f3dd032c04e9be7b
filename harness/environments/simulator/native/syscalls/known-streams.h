// Descriptors whose reads and writes never wait, and need nothing from the simulator. Most calls of a server are of
// this kind, and a look at the descriptor costs several calls of the simulator's own.
#ifndef SYSCALLS_KNOWN_STREAMS_H
#define SYSCALLS_KNOWN_STREAMS_H

#include "scheduler/thread.h"

/** The descriptor in the first argument of the thread's call. */
bool isKnownStream(const Thread *thread);
void rememberStream(const Thread *thread);
void forgetStreams(Process *process);

/** close, dup2, dup3 and close_range: the number may get another meaning. */
void callClose(Thread *thread);
/** A descriptor may become blocking, and with it its copies in all processes. */
void callSetBlocking(Thread *thread);

#endif
