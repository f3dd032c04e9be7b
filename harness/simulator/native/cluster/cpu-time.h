// A thread's CPU time is the virtual time that its calls and clock reads have taken, plus its rests while it spins.
#ifndef CLUSTER_CPU_TIME_H
#define CLUSTER_CPU_TIME_H

#include <sys/resource.h>

#include "cluster/thread.h"

static inline void chargeCpuTime(Thread *thread, u64 duration) {
  thread->cpuTime += duration;
  thread->process->cpuTime += duration;
}
/** The counter behind a CPU clock, as the thread names it. NULL: there is no such clock. */
const u64 *cpuClockOf(const Thread *thread, int clockId);
/** Adds the time of a child that has been reaped to its parent's, and returns it. */
u64 collectCpuTime(Process *parent, pid_t child);
struct rusage usageOf(u64 cpuTime);
/** The kernel's `struct rusage`, which is shorter than musl's. */
enum { RUSAGE_SIZE = 144 };

#endif
