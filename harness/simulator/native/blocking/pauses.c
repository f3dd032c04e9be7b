// A leader that was deposed while paused serves stale reads only until a timer or a message tells it so. On a real
// machine, those almost always come before client requests. The simulator often delays them, which no store can rule
// out.

#include "support/per-run.h"

#include "blocking/pauses.h"

#define LATEST_THREAD (50 * MILLISECONDS)
#define LATEST_MESSAGE (100 * MILLISECONDS)

/** For each paused machine, a bit for each machine whose messages are late. Its own bit is for its threads. */
static PER_RUN u64 lateOnes[MAX_MACHINES];

/** Delays all senders or just some. A reply from before the pause can then renew a lease before the news arrives. */
static void beginPause(Machine *machine) {
  lateOnes[machine->number] = drawFrom(&machine->pauses) % 2 == 0 ? ~0ull : drawFrom(&machine->pauses);
}

static bool isLate(const Machine *from, const Machine *paused) {
  return (lateOnes[paused->number] >> from->number & 1) != 0;
}

static void resume(const Process *process) {
  if (!isLate(process->machine, process->machine)) return;
  for (int i = 0; i < threadCount; i++)
    if (threads[i]->process == process)
      threads[i]->pace.restsUntil = now() + drawFrom(&process->machine->pauses) % LATEST_THREAD;
}

void setStopped(Process *process, bool isStopped) {
  if (process->isStopped == isStopped) return;
  process->isStopped = isStopped;
  if (isStopped)
    beginPause(process->machine);
  else
    resume(process);
}

void setFrozen(Machine *machine, bool isFrozen) {
  if (machine->isFrozen == isFrozen) return;
  machine->isFrozen = isFrozen;
  if (isFrozen) beginPause(machine);
  for (int i = 0; i < processCount && !isFrozen; i++)
    if (processes[i]->machine == machine) resume(processes[i]);
}

bool isPaused(const Machine *machine) {
  bool hasProgram = false;
  for (int i = 0; i < processCount; i++) {
    const Process *process = processes[i];
    if (!process->isAlive || process->machine != machine) continue;
    if (!process->isStopped && !machine->isFrozen) return false;
    hasProgram = true;
  }
  return hasProgram;
}

u64 delayForPause(const Machine *from, Machine *to) {
  if (!isLate(from, to) || isControllerMachine(from) || !isPaused(to)) return 0;
  return LATEST_THREAD + drawFrom(&to->pauses) % (LATEST_MESSAGE - LATEST_THREAD);
}
