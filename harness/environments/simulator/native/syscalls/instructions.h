// Emulates nondeterministic instructions: the CPU's counter (`rdtsc`, `cntvct_el0`), which is used as a clock and as a seed,
// and its random number generator (`rdrand`, `rdseed`, `rndr`), which backs C++'s `std::random_device`.
#ifndef SYSCALLS_INSTRUCTIONS_H
#define SYSCALLS_INSTRUCTIONS_H

#include "cluster/thread.h"

/** Checks whether the kernel can trap the counter. It cannot on some virtual machines, or on arm64 before Linux 6.12. */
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
