// Commands that watch the moments of nodes, and decide what becomes of a message.

#include <stdio.h>
#include <string.h>

#include "cluster/moments.h"
#include "control/command.h"
#include "network/fates.h"

/** `moments-watch PID KINDS NODE…`; see `watchMoments`. */
static int watch(Command *command) {
  double pid, kinds;
  u64 watched = 0;
  if (command->count < 2 || !readNumber(command->words[0], &pid) || !readNumber(command->words[1], &kinds)) return INVALID;
  Process *listener = processOf((pid_t)pid);
  if (listener == NULL || !isControllerMachine(listener->machine) || kinds < 0) return INVALID;
  for (int i = 2; i < command->count; i++) {
    Machine *machine;
    if (!readMachine(command->words[i], &machine)) return INVALID;
    watched |= 1ull << machine->number;
  }
  watchMoments(watched, (unsigned)kinds, listener);
  return DONE;
}

static int describe(Command *command) {
  Text text = {command->answer, command->size, 0};
  describeMoments(&text);
  return text.length;
}

/** `fate MOMENT through|unsent|held`. The answer is empty if the message is no longer at hand, and otherwise a held one's number. */
static int decide(Command *command) {
  double number;
  int heldAs = 0;
  if (command->count != 2 || !readNumber(command->words[0], &number) || number < 0) return INVALID;
  Fate *fate = fateAtMoment((u64)number);
  if (fate == NULL || fate->isHeld) return DONE;
  if (strcmp(command->words[1], "through") == 0)
    letThrough(fate);
  else if (strcmp(command->words[1], "unsent") == 0)
    fate->isUnsent = true;
  else if (strcmp(command->words[1], "held") == 0)
    heldAs = holdMessage(fate);
  else
    return INVALID;
  return snprintf(command->answer, (size_t)command->size, "%d", heldAs);
}

/** `release NUMBER`. */
static int release(Command *command) {
  double number;
  return command->count == 1 && readNumber(command->words[0], &number) && releaseMessage((int)number) ? DONE : INVALID;
}

const CommandType momentCommands[] = {
    {"moments-watch", watch}, {"moments", describe}, {"fate", decide}, {"release", release}, {NULL, NULL},
};
