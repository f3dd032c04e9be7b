#include "cluster/thread.h"

#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "support/fail.h"
#include "support/per-run.h"

Thread **threads;
int threadCount;
Process **processes;
int processCount;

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
    process->container = parent->container;
    process->tool = parent->tool;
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
