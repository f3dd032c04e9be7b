// What happened, as a hash that two runs can be compared by, and as lines of text if a file was asked for.
#ifndef SUPPORT_TRACE_H
#define SUPPORT_TRACE_H

#include <stdbool.h>
#include <stddef.h>

#include "support/random.h"

struct Thread;

void openTrace(const char *path);
void closeTrace(void);
/** Nothing that differs from run to run: no process numbers, no addresses, no real time. */
void trace(const char *format, ...) __attribute__((format(printf, 1, 2)));
/** The beginning of a message, in the lines only, if it is text. The hash has all of its bytes already. */
void traceText(const char *bytes, size_t size);
/** A system call, faster than `trace`. */
void traceCall(const struct Thread *thread, int number, const char *name);
u64 hashOf(const void *bytes, size_t size);
u64 traceHash(void);
/** The hash at each second of virtual time in which something happened, as a JSON list. */
void writeCheckpoints(void *file);

#endif
