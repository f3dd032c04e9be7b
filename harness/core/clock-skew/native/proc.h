// Reads facts about processes and threads from /proc.

#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

// A numeric field of /proc/PID/status, such as "Tgid". Returns -1 if the thread is gone.
long statusField(pid_t thread, const char *name);

bool hasExited(pid_t thread);

// Returns false while the thread is running. Otherwise `address` is where it will resume, or 0 if it is gone.
bool resumeAddress(pid_t thread, uint64_t *address);

bool isGoBinary(pid_t pid);

// Valid until the next call.
const char *processName(pid_t pid);
