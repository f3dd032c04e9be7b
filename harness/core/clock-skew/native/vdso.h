// Patches a process's private copy of the vDSO, the code through which every runtime reads the clock, so that it jumps to a stub.
// Functions that return a string return NULL on success, and otherwise the reason for the failure.

#pragma once

#include <sys/types.h>

#include "skew.h"

typedef struct {
  int memory; // /proc/PID/mem, or -1
  uint64_t start;
} Vdso;

// Builds the patch from this process's own vDSO. Call it first.
const char *preparePatch(void);

const char *openVdso(Vdso *vdso, pid_t pid);
void closeVdso(Vdso *vdso);

// True if a thread at this address would resume in the middle of a jump that the patch writes.
bool isInsideJump(const Vdso *vdso, uint64_t address);

// Both functions require all threads of the process to be stopped.
const char *applyPatch(const Vdso *vdso, const Skew *skew);
void removePatch(const Vdso *vdso);

void writeSkew(const Vdso *vdso, const Skew *skew);

typedef enum { PATCHED, UNPATCHED, EXITED } PatchState;

// Reads back the code of the process and, if it is patched, its skew.
PatchState readSkew(const Vdso *vdso, Skew *skew);
