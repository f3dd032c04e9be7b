// The event trace: always a hash for comparing two runs, and also lines of text if a trace file was requested. It covers
// only what nodes can observe: their own calls and the results, what they write, the network's messages and the faults.
// Whatever enters the hash is also on a line, so two runs with different hashes have a first line that differs.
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
/** Traces what the simulator has answered or seen as the result of the thread's call. */
void traceResult(const struct Thread *thread, long result);
/** Traces bytes that went to a file or a log, as in `n1 writes 8 bytes HASH`. */
void traceContent(const char *node, const char *verb, size_t size, u64 contentHash);
u64 hashOf(const void *bytes, size_t size);
u64 combineHashes(u64 first, u64 second);
u64 traceHash(void);
/** Leaves out `traceContent`. Two runs with the same one took the same course, even if their logs show other PIDs. */
u64 courseHash(void);
/** The hash at each second of virtual time in which something happened, as a JSON list. */
void writeCheckpoints(void *file);

#endif
