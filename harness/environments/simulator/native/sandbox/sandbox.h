// Namespaces and a fresh folder in memory for the whole simulation, so that nothing outside changes a run.
#ifndef SANDBOX_SANDBOX_H
#define SANDBOX_SANDBOX_H

#include <stdbool.h>

/** Ends the process with what has to be added, if this machine refuses namespaces. */
void tryNamespaces(const char *root);
/** For the first program: an ordinary user's programs need rights to move to another machine. */
void keepRights(void);
/**
 * Runs `simulate` as the first process of new namespaces. `root` is an empty folder there. What lies in `root/lab` at
 * the end is copied to `out`. Returns the exit code of `simulate`.
 */
int runInSandbox(const char *root, const char *out, int (*simulate)(void));
/** In `simulate`: whether processes get the same numbers in each run, as in their own namespace. */
bool hasFixedProcessNumbers(void);
/** As `runInSandbox`, without namespaces: `root` is used as it is. */
int runInPlace(const char *root, const char *out, int (*simulate)(void));

#endif
