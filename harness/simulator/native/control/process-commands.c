// Commands that stop, delay or list a machine's processes and threads.

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>

#include "blocking/exits.h"
#include "blocking/pauses.h"
#include "cluster/triggers.h"
#include "control/command.h"
#include "coverage/breakpoints.h"
#include "coverage/rare-code.h"
#include "syscalls/slow-activity.h"

static int freezeOrThaw(const Command *command, bool isFrozen) {
  Machine *machine;
  for (int i = 0; i < command->count; i++) {
    if (!readMachine(command->words[i], &machine) || isControllerMachine(machine)) return INVALID;
    setFrozen(machine, isFrozen);
    expectMoment(now()); // its timers may be due
  }
  return command->count > 0 ? DONE : INVALID;
}
static int freeze(Command *command) {
  return freezeOrThaw(command, true);
}
static int thaw(Command *command) {
  return freezeOrThaw(command, false);
}

static int killPrograms(Command *command) {
  Machine *machine;
  if (command->count != 1 || !readMachine(command->words[0], &machine) || isControllerMachine(machine)) return INVALID;
  forgetTriggers(machine);
  killMachine(machine);
  return DONE;
}

/** Lists the PIDs of a machine's live processes, one per line. */
static int listProcesses(Command *command) {
  Machine *machine;
  int length = 0;
  if (command->count != 1 || !readMachine(command->words[0], &machine)) return INVALID;
  for (int i = 0; i < processCount; i++) {
    if (!processes[i]->isAlive || processes[i]->machine != machine) continue;
    length += snprintf(command->answer + length, (size_t)(command->size - length), "%d\n", processes[i]->pid);
    if (length >= command->size) return INVALID;
  }
  return length;
}

/** Lists `SIGNAL MILLISECONDS_AGO` once for each descendant of a machine's program that a memory fault has killed. */
static int listChildCrashes(Command *command) {
  enum { MAX_LINE = 32 };
  Machine *machine;
  int length = 0;
  if (command->count != 1 || !readMachine(command->words[0], &machine)) return INVALID;
  for (int i = 0; i < processCount && length + MAX_LINE < command->size; i++) {
    Process *process = processes[i];
    if (process->endedAt == 0 || process->machine != machine || process->tool != NULL) continue;
    const int signal = WIFSIGNALED(process->status) ? WTERMSIG(process->status) : 0;
    if ((signal != SIGSEGV && signal != SIGBUS) || process->parent == NULL || process->parent->machine != machine) continue;
    const unsigned long ms = (now() - process->endedAt) / MILLISECONDS;
    length += snprintf(command->answer + length, MAX_LINE, "%d %lu\n", signal, ms);
    process->endedAt = 0;
  }
  return length;
}

static int slowActivity(Command *command) {
  Machine *machine;
  u64 ms;
  if (!readNodeFault(command, &machine, &ms)) return INVALID;
  const bool isRareCode = strcmp(command->words[1], "rare-code") == 0;
  if (isRareCode || ms == 0) delayRareCode(machine, ms * MILLISECONDS);
  if (isRareCode) watchRareFunctions();
  return isRareCode || setSlowActivity(machine, command->words[1], ms * MILLISECONDS) ? DONE : INVALID;
}

static int watchCode(Command *command) {
  (void)command;
  watchRareFunctions();
  return DONE;
}

/** `catch COUNT NODE…`; see `catchRareCode`. */
static int catchCommand(Command *command) {
  double count;
  u64 machineSet = 0;
  Machine *machine;
  if (!readNumber(command->words[0], &count) || count < 0 || count > 1e9) return INVALID;
  for (int i = 1; i < command->count; i++) {
    if (!readMachine(command->words[i], &machine) || isControllerMachine(machine)) return INVALID;
    machineSet |= 1ull << machine->number;
  }
  catchRareCode(machineSet, (unsigned)count);
  if (count > 0) watchRareFunctions();
  return DONE;
}

/** `holds [NODE]`; see `takeHolds`. */
static int holds(Command *command) {
  Machine *machine = NULL;
  if (command->count > 0 && !readMachine(command->words[0], &machine)) return INVALID;
  Text text = {command->answer, command->size, 0};
  takeHolds(machine, &text);
  return text.length;
}

const CommandType processCommands[] = {
    {"freeze", freeze},
    {"thaw", thaw},
    {"kill", killPrograms},
    {"processes", listProcesses},
    {"child-crashes", listChildCrashes},
    {"slow", slowActivity},
    {"watch-code", watchCode},
    {"catch", catchCommand},
    {"holds", holds},
    {NULL, NULL},
};
