// Errors of the simulator itself: one line on standard error, and the exit code that only they have.
#ifndef SUPPORT_FAIL_H
#define SUPPORT_FAIL_H

#include <stddef.h>

enum { SIMULATOR_FAILED = 125 };

_Noreturn void fail(const char *format, ...) __attribute__((format(printf, 1, 2)));
/** As `fail`, with the reason that the last call of the system gave. */
_Noreturn void failCall(const char *what);
/** Zeroed memory, or the end of the run. */
void *allocate(size_t size);
/** Makes room for one more element in an array that doubles when it is full. */
void *grow(void *array, int count, size_t elementSize);

#endif
