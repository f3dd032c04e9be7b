#include "syscalls/scheduling-calls.h"

#include <errno.h>
#include <string.h>

#include "syscalls/system-files.h"
#include "tracing/tracee.h"

enum { MASK_WORDS = 16 }; // of a `cpu_set_t`

static u64 allCpus(void) {
  return cpuCount == 64 ? ~0ull : (1ull << cpuCount) - 1;
}

u64 affinityOf(const Thread *thread) {
  return allCpus() & ~thread->excludedCpus;
}

/** The thread that the first argument names, or NULL. */
static Thread *namedThread(Thread *thread) {
  ARGUMENTS(thread, tid);
  Thread *named = (pid_t)args.tid == 0 ? thread : threadOf((pid_t)args.tid);
  return named != NULL && canSee(thread->process, named->process) ? named : NULL;
}

void callGetaffinity(Thread *thread) {
  ARGUMENTS(thread, tid, size, mask);
  const Thread *named = namedThread(thread);
  const u64 cpus = named == NULL ? 0 : affinityOf(named);
  if ((unsigned)args.size == 0 || args.size % sizeof cpus != 0)
    answerCall(thread, -EINVAL);
  else
    answerCall(thread, named == NULL ? -ESRCH : writeMemory(thread, args.mask, &cpus, sizeof cpus) ? (long)sizeof cpus : -EFAULT);
}

static long setAffinity(Thread *thread) {
  ARGUMENTS(thread, tid, size, mask);
  Thread *named = namedThread(thread);
  static const u64 none[MASK_WORDS];
  u64 cpus[MASK_WORDS] = {0};
  if (!readMemory(thread, args.mask, cpus, (unsigned)args.size < sizeof cpus ? (unsigned)args.size : sizeof cpus)) return -EFAULT;
  if (named == NULL) return -ESRCH;
  if (memcmp(cpus, none, sizeof cpus) == 0) return -EINVAL;
  // A command such as `taskset -c 2` was written for a larger machine, and has to work here too.
  if ((cpus[0] & allCpus()) != 0) named->excludedCpus = allCpus() & ~cpus[0];
  return 0;
}

void callSetaffinity(Thread *thread) {
  answerCall(thread, setAffinity(thread));
}

void callSetScheduling(Thread *thread) {
  ARGUMENTS(thread, tid);
  answerCall(thread, (pid_t)args.tid < 0 ? -EINVAL : namedThread(thread) == NULL ? -ESRCH : 0);
}
