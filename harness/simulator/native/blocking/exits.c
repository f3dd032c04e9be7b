#include "blocking/exits.h"

#include <linux/futex.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "blocking/futex.h"
#include "blocking/parking.h"
#include "blocking/signals.h"
#include "cluster/trace.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

static pid_t *early; // new threads that have stopped before their parent reported them
static int earlyCount;

void releaseVforkParent(Process *process) {
  Thread *parent = process->vforkParent;
  process->vforkParent = NULL;
  if (parent != NULL && parent->state == ON_VFORK) parent->state = RUNNABLE;
}

static void signalOrphans(Process *parent) {
  for (int i = 0; i < processCount; i++) {
    Process *child = processes[i];
    if (!child->isAlive || child->parent != parent || child->parentDeathSignal == 0) continue;
    if (child->parentDeathSignal == SIGKILL)
      killProcess(child);
    else
      noticeSignal(child, NULL, child->parentDeathSignal);
  }
}

/** When a session's leader exits, the kernel sends SIGHUP to its terminal's foreground processes. */
static void noticeHangUps(const Machine *machine) {
  for (int i = 0; i < threadCount; i++) {
    Process *process = threads[i]->process;
    if (!process->usesTerminal || process->machine != machine || threads[i]->state == DEAD) continue;
    if ((pendingSignals(threads[i]) >> (SIGHUP - 1) & 1) != 0) noticeSignal(process, threads[i], SIGHUP);
  }
}

/** The living process that can wait for this one: its parent, or else the nearest subreaper. NULL: none is simulated. */
static Process *reaperOf(const Process *child) {
  Process *reaper = child->parent;
  if (reaper != NULL && reaper->isAlive) return reaper;
  while (reaper != NULL && !(reaper->isAlive && reaper->isSubreaper)) reaper = reaper->parent;
  return reaper;
}

static void notifyReaper(const Process *child) {
  Process *reaper = reaperOf(child);
  if (reaper == NULL) return;
  for (int i = 0; i < threadCount; i++)
    if (threads[i]->process == reaper && threads[i]->state == ON_CHILD) wakeToRepeat(threads[i]);
  noticeSignal(reaper, NULL, SIGCHLD);
}

/** A subreaper also adopts the children that have ended, and that their parent has not waited for. */
static void handOverZombies(const Process *parent) {
  for (int i = 0; i < processCount; i++) {
    const Process *child = processes[i];
    if (child->parent == parent && !child->isAlive && kill(child->pid, 0) == 0) notifyReaper(child);
  }
}

static void noticeEnd(Process *process) {
  if (!process->isAlive) return;
  process->isAlive = false;
  process->endedAt = now();
  close(process->pidfd);
  releaseVforkParent(process);
  traceProcess(process, "ended");
  notifyReaper(process);
  signalOrphans(process);
  handOverZombies(process);
  noticeHangUps(process->machine);
}

void markThreadExited(Thread *thread) {
  if (thread->state == DEAD) return;
  returnBorrowed(thread);
  thread->state = DEAD;
  if (thread->clearTid != 0) wakeFutex(privateFutex(thread, thread->clearTid), 1, FUTEX_BITSET_MATCH_ANY);
  wakeHeirs(thread);
  if (--thread->process->livingThreads == 0) noticeEnd(thread->process);
}

void reapProcess(Process *process) {
  while (process->livingThreads > 0) {
    int status;
    const pid_t tid = awaitStop(-1, &status);
    if (tid < 0) fail("a killed process did not exit");
    noticeOther(tid, status);
  }
}

void killProcess(Process *process) {
  if (!process->isAlive) return;
  kill(process->pid, SIGKILL);
  reapProcess(process);
}

void killMachine(Machine *machine) {
  machine->killedAt = now();
  for (int i = 0; i < processCount; i++)
    if (processes[i]->machine == machine) killProcess(processes[i]);
}

void noticeOther(pid_t tid, int status) {
  Thread *thread = threadOf(tid);
  if (WIFEXITED(status) || WIFSIGNALED(status)) {
    if (thread == NULL) return;
    if (tid == thread->process->pid) thread->process->status = status;
    markThreadExited(thread);
  } else if (thread == NULL) {
    early = grow(early, earlyCount, sizeof *early);
    early[earlyCount++] = tid;
  }
}

void awaitFirstStop(pid_t tid) {
  for (int i = 0; i < earlyCount; i++) {
    if (early[i] != tid) continue;
    early[i] = early[--earlyCount];
    return;
  }
  int status;
  awaitStop(tid, &status);
}
