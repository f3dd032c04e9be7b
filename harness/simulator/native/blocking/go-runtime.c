#include "blocking/go-runtime.h"

#include <limits.h>
#include <linux/futex.h>
#include <signal.h>
#include <sys/syscall.h>

#include "blocking/parking.h"
#include "cluster/moments.h"
#include "tracing/tracee.h"

#define PAUSE (20 * MICROSECONDS)
#define REST (50 * MILLISECONDS) // it also preempts CPU-bound goroutines
#define REACTION MILLISECONDS

/** Whether a blocked thread still holds its P. Go releases it before waiting in netpoll or on its own futexes. */
static bool waitsWithProcessor(const Thread *thread) {
  ARGUMENTS(thread, futex, operation);
  const long call = callNumber(thread);
  if (thread->state == RUNNABLE || thread->state >= LEAVING || call == SYS_epoll_pwait) return false;
  return call != SYS_futex || args.operation != FUTEX_WAIT_PRIVATE;
}

/** Go handles SIGURG, which it uses to preempt goroutines. So does the controller, to hear of moments. */
static bool isGo(const Thread *thread) {
  return (thread->process->handled >> (SIGURG - 1) & 1) != 0 && !isMomentListener(thread->process);
}

static void restIsOver(Thread *monitor) {
  wake(monitor, 0);
}

bool restMonitor(Thread *thread) {
  ARGUMENTS(thread, duration);
  u64 time[2];
  if (!isGo(thread) || !readMemory(thread, args.duration, time, sizeof time) || time[0] != 0 || time[1] != PAUSE)
    return false;
  for (int i = 0; i < threadCount; i++)
    if (threads[i]->process == thread->process && waitsWithProcessor(threads[i])) return false;
  park(thread, ASLEEP, now() + REST, restIsOver);
  return true;
}

void alertMonitor(const Thread *thread) {
  const u64 soon = now() + REACTION;
  if (!waitsWithProcessor(thread)) return;
  for (int i = 0; i < threadCount; i++) {
    Thread *other = threads[i];
    const bool isResting = other->state == ASLEEP && other->atDeadline == restIsOver;
    if (!isResting || other == thread || other->process != thread->process || other->deadline <= soon) continue;
    other->deadline = soon;
    expectDeadline(other, soon);
  }
}

int joinedTimeout(const Thread *thread, int milliseconds) {
  return isGo(thread) && milliseconds > 1 && milliseconds < INT_MAX ? milliseconds + 1 : milliseconds;
}
