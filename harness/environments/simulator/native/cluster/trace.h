// The event trace: always a hash for comparing two runs, and also lines of text if a trace file was requested. It covers
// only what nodes can observe: their own calls, the network's messages and the faults.
#ifndef CLUSTER_TRACE_H
#define CLUSTER_TRACE_H

#include <stdbool.h>
#include <stddef.h>

#include "support/random.h"

struct Process;
struct Thread;

void openTrace(const char *path);
void closeTrace(void);
/** Never include anything that varies between runs, such as PIDs, addresses or real time. */
void trace(const char *format, ...) __attribute__((format(printf, 1, 2)));
/** Traces an event of a process, unless it runs on the controller. */
void traceProcess(const struct Process *process, const char *format, ...) __attribute__((format(printf, 2, 3)));
/** Writes the start of a textual message to the trace file only. The hash already covers all of its bytes. */
void traceText(const char *bytes, size_t size);
/** Traces a system call, faster than `trace`. */
void traceCall(const struct Thread *thread, int number, const char *name);
u64 hashOf(const void *bytes, size_t size);
u64 traceHash(void);
/** The hash at each second of virtual time in which something happened, as a JSON list. */
void writeCheckpoints(void *file);

#endif
