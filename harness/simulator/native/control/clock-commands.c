// Commands that read or change a machine's clocks.

#include <stdio.h>

#include "blocking/parking.h"
#include "blocking/waits.h"
#include "control/command.h"
#include "support/text.h"
#include "syscalls/table.h"
#include "syscalls/timers.h"

static void followClocks(const Machine *machine, const MachineClock *before) {
  rescheduleWaits(machine, before);
  rescheduleTimers(machine);
}

/** `clock N` returns the offset of N's wall clock in milliseconds. `clock N MS` makes it jump. */
static int clockCommand(Command *command) {
  Machine *machine;
  double jump = 0;
  if (!readMachine(command->words[0], &machine) || command->count > 2) return INVALID;
  if (command->count == 2 && !readNumber(command->words[1], &jump)) return INVALID;
  const MachineClock before = *machine->clock;
  shiftWallClock(machine->clock, (int64_t)(jump * MILLISECONDS));
  if (jump != 0) followClocks(machine, &before);
  const int64_t ahead = (int64_t)(readClock(machine->clock, CLOCK_REALTIME) - now() - WALL_START);
  return command->count == 2 ? DONE
                             : snprintf(command->answer, (size_t)command->size, "%.6f\n", (double)ahead / MILLISECONDS);
}

static int setClockRate(const Command *command, bool isWall) {
  Machine *machine;
  double factor;
  if (command->count != 2 || !readMachine(command->words[0], &machine)) return INVALID;
  if (!readNumber(command->words[1], &factor) || factor < 0.001 || factor > 1000) return INVALID;
  const MachineClock before = *machine->clock;
  setRate(isWall ? &machine->clock->wall : &machine->clock->monotonic, factor);
  followClocks(machine, &before);
  return DONE;
}
static int rate(Command *command) {
  return setClockRate(command, true);
}
static int monotonicRate(Command *command) {
  return setClockRate(command, false);
}

/** For each thread of the store that waits with a timeout, a line with the milliseconds that are left. */
static int timeouts(Command *command) {
  Text text = {command->answer, command->size, 0};
  for (int i = 0; i < threadCount; i++) {
    const Thread *thread = threads[i];
    if (isOnController(thread) || isTool(thread) || !hasPendingTimeout(thread)) continue;
    appendText(&text, "%llu\n", (unsigned long long)((thread->deadline - now() + MILLISECONDS - 1) / MILLISECONDS));
  }
  return text.length;
}

/** The system calls that the nodes have made in this run, which is what their time has cost. */
static int countCalls(Command *command) {
  return snprintf(command->answer, command->size, "%llu", (unsigned long long)callCount);
}

const CommandType clockCommands[] = {
    {"call-count", countCalls},
    {"timeouts", timeouts},
    {"clock", clockCommand},
    {"rate", rate},
    {"monotonic-rate", monotonicRate},
    {NULL, NULL},
};
