// Fatal errors in the simulator itself: one line on stderr, and a dedicated exit code.
#ifndef SUPPORT_FAIL_H
#define SUPPORT_FAIL_H

#include <stddef.h>

enum { SIMULATOR_FAILED = 125 };

_Noreturn void fail(const char *format, ...) __attribute__((format(printf, 1, 2)));
/** Like `fail`, with the message for `errno`. */
_Noreturn void failCall(const char *what);
/** Allocates zeroed memory, or exits. */
void *allocate(size_t size);
/** Makes room for one more element in an array that doubles when it is full. */
void *grow(void *array, int count, size_t elementSize);

#endif
