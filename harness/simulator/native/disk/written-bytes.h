// Adds what nodes write to files and logs to the trace, so that runs with different contents are not taken for identical.
#ifndef DISK_WRITTEN_BYTES_H
#define DISK_WRITTEN_BYTES_H

#include "cluster/thread.h"
#include "tracing/buffers.h"

/** Also shows the beginning of the bytes if `isLog`. */
void traceBuffers(const Thread *thread, const Buffers *buffers, bool isLog);
/** Traces the bytes of the thread's call, if that is a form of `write` or `pwrite`. */
void traceWrite(const Thread *thread);
/** For a file whose bytes no call shows, as with a shared mapping or a copy in the kernel. `borrowed` stays the caller's. */
void traceFileAtEnd(const Thread *thread, int borrowed);
void traceRememberedFiles(void);

#endif
