#include "cluster/cpu-time.h"

// A negative ID holds the complement of a PID or TID, above a bit for threads and two bits for the kind of time.
enum { KIND_MASK = 3, OF_THREAD = 4, ID_SHIFT = 3 };

const u64 *cpuClockOf(const Thread *thread, int clockId) {
  if (clockId == CLOCK_PROCESS_CPUTIME_ID) return &thread->process->cpuTime;
  if (clockId == CLOCK_THREAD_CPUTIME_ID) return &thread->cpuTime;
  if (clockId >= 0 || (clockId & KIND_MASK) == KIND_MASK) return NULL;
  const pid_t id = ~(clockId >> ID_SHIFT);
  const Thread *owner = id == 0 ? thread : threadOf(id);
  if (owner == NULL || !canSee(thread->process, owner->process)) return NULL;
  if ((clockId & OF_THREAD) == 0) return &owner->process->cpuTime;
  return owner->process == thread->process ? &owner->cpuTime : NULL;
}

u64 collectCpuTime(Process *parent, pid_t child) {
  for (int i = processCount - 1; i >= 0; i--) {
    if (processes[i]->pid != child) continue;
    const u64 time = processes[i]->cpuTime + processes[i]->childrenCpuTime;
    if (!processes[i]->isAlive) parent->childrenCpuTime += time;
    return time;
  }
  return 0;
}

struct rusage usageOf(u64 cpuTime) {
  return (struct rusage){.ru_utime = timevalOf(cpuTime)};
}
