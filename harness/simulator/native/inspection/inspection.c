#include "inspection/inspection.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "inspection/captures.h"
#include "inspection/function-entries.h"
#include "inspection/io-events.h"
#include "inspection/journal.h"
#include "support/fail.h"
#include "tracing/tracee.h"

enum { SYSCALL_STOP = SIGTRAP | 0x80 };

static bool isEnabled;

static void readRequest(const char *line) {
  char node[48], file[64];
  u64 from, to;
  int number;
  if (sscanf(line, "stack %d", &number) == 1)
    requestStack(number);
  else if (sscanf(line, "core %47s %" SCNu64, node, &from) == 2)
    requestCore(node, from);
  else if (sscanf(line, "watch %47s %d %" SCNu64 " %" SCNu64 " %63s", node, &number, &from, &to, file) == 5)
    requestWatch(node, number, from, to, file);
  else
    fail("--inspect: invalid request: %s", line);
}

void openInspection(const char *directory) {
  char line[256];
  isEnabled = true;
  openJournal(directory);
  FILE *requests = fdopen(openInspected("requests.txt", O_RDONLY), "r");
  while (fgets(line, sizeof line, requests) != NULL) readRequest(line);
  fclose(requests);
}

void closeInspection(void) {
  if (isEnabled) closeJournal();
}

static void journalEnds(void) {
  static bool wasOff[MAX_MACHINES];
  for (int i = 0; i < machineCount; i++) {
    if (machines[i].isOff && !wasOff[i]) journalPowerLoss(&machines[i]);
    wasOff[i] = machines[i].isOff;
  }
  for (int i = 0; i < processCount; i++) {
    Process *process = processes[i];
    if (process->isAlive || process->program == NULL) continue;
    process->program = NULL;
    beginProcessEvent("end", process);
    addNumber("signal", WIFSIGNALED(process->status) ? WTERMSIG(process->status) : 0);
    addNumber("code", WIFEXITED(process->status) ? WEXITSTATUS(process->status) : 0);
    endEvent();
  }
}

void inspectTurn(void) {
  if (!isEnabled) return;
  journalEnds();
  captureIfOverdue();
  updateWatches();
}

bool passInspection(Thread *thread, int status) {
  if (!isEnabled || !WIFSTOPPED(status)) return false;
  if (status >> 8 == SIGTRAP) return passFunctionEntry(thread);
  if (status >> 8 != SYSCALL_STOP || !thread->isResultInspected) return false;
  thread->isResultInspected = false;
  const Registers registers = readRegisters(thread);
  const long result = callResult(&registers);
  const bool willRepeat = programCounter(&registers) != programCounter(&thread->call) || result == -ENOSYS;
  if (!willRepeat) journalResult(thread, result);
  return !thread->stopsAtExit;
}

static bool isFatal(int signal) {
  return signal == SIGSEGV || signal == SIGBUS || signal == SIGILL || signal == SIGFPE || signal == SIGABRT ||
         signal == SIGTRAP;
}

void inspectStop(Thread *thread, int status) {
  if (!isEnabled || thread->state == DEAD) return;
  ARGUMENTS(thread, code);
  const bool isCall = status >> 16 == PTRACE_EVENT_SECCOMP;
  thread->isResultInspected = isCall && journalCall(thread);
  const bool isCrash = isCall ? callNumber(thread) == SYS_exit_group && args.code != 0 : isFatal(thread->signal);
  if (!isCrash || isOnController(thread)) return;
  beginThreadEvent("crash", thread);
  addNumber("signal", isCall ? 0 : thread->signal);
  endThreadEvent(thread);
}
