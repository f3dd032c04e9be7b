// Runs the simulation in its own namespaces and a fresh tmpfs, so that nothing outside can affect a run.
#ifndef SANDBOX_SANDBOX_H
#define SANDBOX_SANDBOX_H

#include <stdbool.h>

/** Exits with instructions if this host does not allow namespaces. */
void tryNamespaces(const char *root);
/** Called for the first process. A non-root user's processes need capabilities to move to another machine. */
void keepRights(void);
/**
 * Runs `simulate` as the first process in new namespaces, where `root` is an empty directory. Afterward, copies
 * `root/controller` to `out`, unless that is NULL. Returns the exit code of `simulate`.
 */
int runInSandbox(const char *root, const char *out, int (*simulate)(void));
/** Copies `root/controller` to `out`, and removes the run's files. Call it inside `simulate`. */
void moveRunFiles(const char *root, const char *out);
/** Whether PIDs are the same in every run, as they are in a private PID namespace. Call it inside `simulate`. */
bool hasFixedProcessNumbers(void);
enum { ROOT_IS_BUSY = 124 };
/** Like `runInSandbox`, but without namespaces: `root` is used as it is. Returns ROOT_IS_BUSY if another run has it. */
int runInPlace(const char *root, const char *out, int (*simulate)(void));

#endif
