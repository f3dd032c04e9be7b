// Instructions that give other numbers in each run: the processor's counter (`rdtsc`), which programs read as a clock
// and as a seed, and its random numbers (`rdrand`, `rdseed`), which C++ takes for `std::random_device`.
#ifndef TRACING_INSTRUCTIONS_H
#define TRACING_INSTRUCTIONS_H

#include "scheduler/thread.h"

/** Finds out whether this machine lets the kernel trap the counter. On some virtual machines it does not. */
void tryCounter(void);
/** For the process that becomes a program. */
void trapCounter(void);
/** What is not trapped is replaced in the code of the program that has just started. */
void patchProgram(const Thread *thread);
/** For a call that maps code of a library. */
void patchMapped(Thread *thread);
/** True if the signal came from such an instruction, which is answered then. */
bool answerInstruction(Thread *thread, int signal);

#endif
