// Emulates nondeterministic instructions: the CPU's counter (`rdtsc`, `cntvct_el0`), which is used as a clock and as a seed,
// and its random number generator (`rdrand`, `rdseed`, `rndr`), which backs C++'s `std::random_device`.
#ifndef SYSCALLS_INSTRUCTIONS_H
#define SYSCALLS_INSTRUCTIONS_H

#include "tracing/tracee.h"

/** Checks whether the kernel can trap the counter. It cannot on some virtual machines, or on arm64 before Linux 6.12. */
void tryCounter(void);
/**
 * If only the tracees trap the counter, each switch to or from the simulator writes a control register, which a hypervisor may intercept.
 * After this call, the simulator and its untraced children may read only coarse clocks: the vDSO's others crash them.
 */
void trapOwnCounter(void);
/** Called in each newly started executable, because `exec` turns the trap off on arm64. */
void trapCounter(const Injection *injection);
/** Patches the instructions that cannot be trapped, in a newly started executable. */
void patchProgram(const Thread *thread);
/** Patches a library's code when it is mapped. */
void patchMapped(Thread *thread);
/** If the signal came from one of these instructions, emulates it and returns true. */
bool answerInstruction(Thread *thread, int signal);

#endif
