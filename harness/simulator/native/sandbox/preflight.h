// Checks that this host allows what the simulator needs, and explains how to fix it if not.
#ifndef SANDBOX_PREFLIGHT_H
#define SANDBOX_PREFLIGHT_H

#include <stdbool.h>

/** Fails with instructions if processes cannot be traced here. Containers would otherwise deny it silently. */
void requireTracing(void);
/** Prints one line per missing requirement. Returns the exit code. */
int checkMachine(const char *root, bool hasNamespaces);

#endif
