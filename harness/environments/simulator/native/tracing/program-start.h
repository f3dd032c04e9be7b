// What is done to a program before its first instruction.
#ifndef TRACING_PROGRAM_START_H
#define TRACING_PROGRAM_START_H

#include "scheduler/thread.h"

/** False where the machine refuses that, as containers do by default. Runs differ then. */
extern bool hasFixedAddresses;

/** The first process of `lab`. `folder`: where it starts. */
Process *startFirstProgram(char *const arguments[], const char *folder);
/** A process has just called exec: it moves to its machine, and gets the time and random numbers of the simulation. */
void startProgram(Thread *thread);

#endif
