// What this machine refuses, in words that say what to add.
#ifndef SANDBOX_PREFLIGHT_H
#define SANDBOX_PREFLIGHT_H

#include <stdbool.h>

/** Fails with what has to be added, if programs cannot be traced here. Containers refuse it silently otherwise. */
void requireTracing(void);
/** Prints a line for each thing that is missing. Returns the exit code. */
int checkMachine(const char *root, bool hasNamespaces);

#endif
