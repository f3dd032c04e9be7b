// Runs `initdb` in a second simulator, with a fixed seed and its own time and PIDs, while the first one waits. What it
// writes therefore depends only on its invocation and the store's files.
#ifndef INITDB_SIDE_SIMULATION_H
#define INITDB_SIDE_SIMULATION_H

#include "initdb/invocation.h"

typedef struct {
  u64 duration;
  char outputs[2][2048]; // standard output and error, which together fit into a pipe that is writable
} Outcome;

/** Returns false if `initdb` failed. `scratch` is a free path that the invocation's process can see too. */
bool simulateAside(const Invocation *invocation, const char *scratch, Outcome *outcome);

#endif
