// Prepares a process before its first instruction.
#ifndef SCHEDULER_PROGRAM_START_H
#define SCHEDULER_PROGRAM_START_H

#include "cluster/thread.h"

/** False if ASLR cannot be disabled, which is the default in containers. Runs then differ. */
extern bool hasFixedAddresses;

/** Starts the first process on the controller, with `directory` as its working directory. */
Process *startFirstProcess(char *const arguments[], const char *directory);
/** Called just after exec. Moves the process to its machine, and gives it simulated time and randomness. */
void startProgram(Thread *thread);

#endif
