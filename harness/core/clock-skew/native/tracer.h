// Keeps one skew applied to a set of processes. It traces them in order to patch each new child process and each new
// executable before its first instruction. Functions that return a string return NULL on success, or else an error
// message.

#pragma once

#include <sys/types.h>

#include "skew.h"

// Traces a launcher that is about to install the system call filter and exec. The filtered calls fail once the tracer has exited.
const char *followLauncher(pid_t pid);

// Traces and patches a process that is already running. The process outlives the tracer.
const char *attachProcess(pid_t pid);

// Resets the skew, removes the patch from the attached processes and detaches from them.
void releaseProcesses(void);

// Handles a batch of pending ptrace stops without blocking. Returns true if more may be pending.
bool handleStops(void);

bool isTracing(void);

const Skew *currentSkew(void);
void changeSkew(const Skew *next);

// Reads the patch back from every process, and computes how far their clocks are ahead.
const char *readOffset(int64_t *offset);
