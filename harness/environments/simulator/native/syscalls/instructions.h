// Emulates nondeterministic instructions: the timestamp counter (`rdtsc`), which is used as a clock and as a seed, and
// the hardware random number generator (`rdrand`, `rdseed`), which backs C++'s `std::random_device`.
#ifndef SYSCALLS_INSTRUCTIONS_H
#define SYSCALLS_INSTRUCTIONS_H

#include "cluster/thread.h"

/** Checks whether the kernel can trap `rdtsc` on this host. On some virtual machines it cannot. */
void tryCounter(void);
/** Called in the first process just before exec. */
void trapCounter(void);
/** Patches the instructions that cannot be trapped, in a newly started executable. */
void patchProgram(const Thread *thread);
/** Patches a library's code when it is mapped. */
void patchMapped(Thread *thread);
/** If the signal came from one of these instructions, emulates it and returns true. */
bool answerInstruction(Thread *thread, int signal);

#endif
