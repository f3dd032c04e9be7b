// A leader that was replaced during its pause gives stale answers only until a timer or a message tells it so. On a real machine
// these nearly always come before the requests of clients. Here they are often late, which no store can rule out.

#include "pauses.h"

#include "scheduler.h"

#define LATEST_THREAD (50 * MILLISECONDS)
#define LATEST_MESSAGE (100 * MILLISECONDS)
enum { ONE_IN_PROMPT = 4 }; // pauses after which nothing is late

static bool resumesLate[MAX_MACHINES];

static void beginPause(const Machine *machine) {
  resumesLate[machine->number] = draw(&randomState) % ONE_IN_PROMPT != 0;
}

static void resume(const Process *process) {
  if (!resumesLate[process->machine->number]) return;
  for (int i = 0; i < threadCount; i++)
    if (threads[i]->process == process) threads[i]->pace.restsUntil = now() + draw(&randomState) % LATEST_THREAD;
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

/** Not while one of its programs runs, which the bytes may be for. */
static bool isPaused(const Machine *machine) {
  bool hasProgram = false;
  for (int i = 0; i < processCount; i++) {
    const Process *process = processes[i];
    if (!process->isAlive || process->machine != machine) continue;
    if (!process->isStopped && !machine->isFrozen) return false;
    hasProgram = true;
  }
  return hasProgram;
}

u64 delayForPause(const Machine *from, const Machine *to) {
  if (!resumesLate[to->number] || isLab(from) || !isPaused(to)) return 0;
  return LATEST_THREAD + draw(&randomState) % (LATEST_MESSAGE - LATEST_THREAD);
}
