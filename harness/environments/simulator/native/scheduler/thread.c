#include "scheduler/thread.h"

#include <signal.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "scheduler/go-runtime.h"
#include "support/fail.h"
#include "support/per-run.h"
#include "support/trace.h"
#include "syscalls/futex.h"
#include "syscalls/signals.h"
#include "tracing/tracee.h"

Thread **threads;
int threadCount;
Process **processes;
int processCount;

static pid_t *early; // new threads that have stopped before their parent reported them
static int earlyCount;
static u64 waits;
static PER_RUN MomentCounter controllerProcesses;

Process *addProcess(pid_t pid, Machine *machine, Process *parent) {
  Process *process = allocate(sizeof *process);
  *process = (Process){
      .number = processCount,
      .numberOnMachine = machine->processCount++,
      .pid = pid,
      .pidfd = (int)syscall(SYS_pidfd_open, pid, 0),
      .machine = machine,
      .parent = parent,
      .isAlive = true,
      .startedAt = readClock(machine->clock, CLOCK_MONOTONIC),
  };
  if (process->pidfd < 0) failCall("pidfd_open");
  if (isControllerMachine(machine)) process->ownEntropy = streamOfMoment(ENTROPY, &controllerProcesses);
  if (parent != NULL) {
    process->ignored = parent->ignored;
    process->handled = parent->handled;
    process->restarting = parent->restarting;
    process->usesSignalfd = parent->usesSignalfd;
    process->executable = parent->executable;
  }
  processes = grow(processes, processCount, sizeof *processes);
  return processes[processCount++] = process;
}

Thread *addThread(pid_t tid, Process *process) {
  Thread *thread = allocate(sizeof *thread);
  *thread = (Thread){.number = process->threadCount++, .tid = tid, .process = process};
  process->livingThreads++;
  threads = grow(threads, threadCount, sizeof(Thread *));
  return threads[threadCount++] = thread;
}

Thread *threadOf(pid_t tid) {
  for (int i = 0; i < threadCount; i++)
    if (threads[i]->tid == tid && threads[i]->state != DEAD) return threads[i];
  return NULL;
}

Process *processOf(pid_t pid) {
  for (int i = processCount - 1; i >= 0; i--)
    if (processes[i]->pid == pid && processes[i]->isAlive) return processes[i];
  return NULL;
}

// Does not free them: a vfork child may still point to its parent, and a run has few threads.
void forgetDeadThreads(void) {
  int kept = 0;
  for (int i = 0; i < threadCount; i++)
    if (threads[i]->state != DEAD) threads[kept++] = threads[i];
  threadCount = kept;
}

bool isController(const Thread *thread) {
  return thread->process->number == 0;
}

Stream *entropyOf(const Thread *thread) {
  return isOnController(thread) ? &thread->process->ownEntropy : &thread->process->machine->entropy;
}

void expectDeadline(const Thread *thread, u64 deadline) {
  if (!isOnController(thread)) expectMoment(deadline);
}

bool isHeld(const Thread *thread) {
  return thread->process->isStopped || thread->process->machine->isFrozen;
}

void park(Thread *thread, State state, u64 deadline, void (*atDeadline)(Thread *)) {
  thread->state = state;
  thread->deadline = deadline;
  thread->atDeadline = atDeadline;
  thread->waitOrder = ++waits;
  thread->pace.hasParked = true;
  expectDeadline(thread, deadline);
  alertMonitor(thread);
}

void wake(Thread *thread, long result) {
  returnBorrowed(thread);
  answerCall(thread, result);
  thread->state = RUNNABLE;
}

void wakeToRepeat(Thread *thread) {
  thread->kept.call = thread->call;
  thread->kept.deadline = thread->deadline;
  thread->kept.written = thread->written;
  returnBorrowed(thread);
  repeatCall(thread);
  thread->state = RUNNABLE;
}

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

static void noticeEnd(Process *process) {
  if (!process->isAlive) return;
  process->isAlive = false;
  close(process->pidfd);
  releaseVforkParent(process);
  traceProcess(process, "ended");
  Process *parent = process->parent;
  if (parent != NULL && parent->isAlive) {
    for (int i = 0; i < threadCount; i++)
      if (threads[i]->process == parent && threads[i]->state == ON_CHILD) wakeToRepeat(threads[i]);
    noticeSignal(parent, NULL, SIGCHLD);
  }
  signalOrphans(process);
}

void markThreadExited(Thread *thread) {
  if (thread->state == DEAD) return;
  returnBorrowed(thread);
  thread->state = DEAD;
  if (thread->clearTid != 0) wakeFutex(privateFutex(thread, thread->clearTid), 1, ~0u);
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
