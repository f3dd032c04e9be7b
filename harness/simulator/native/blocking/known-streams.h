// Caches descriptors whose reads and writes never block and need no simulation. Most of a server's calls use them, and
// inspecting a descriptor costs the simulator several system calls.
#ifndef BLOCKING_KNOWN_STREAMS_H
#define BLOCKING_KNOWN_STREAMS_H

#include "cluster/thread.h"

/** The descriptor in the first argument of the thread's call. */
bool isKnownStream(const Thread *thread);
void rememberStream(const Thread *thread);
void forgetStreams(Process *process);

/** Handles close, dup2, dup3 and close_range, after which a descriptor number may be reused. */
void callClose(Thread *thread);
/** A descriptor may become blocking, and with it its copies in all processes. */
void callSetBlocking(Thread *thread);

#endif
