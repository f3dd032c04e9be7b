#include "control/commands.h"

#include <stdio.h>
#include <string.h>

#include "cluster/trace.h"
#include "cluster/triggers.h"
#include "control/command.h"

static const CommandType *const groups[] = {setupCommands, networkCommands, momentCommands,
                                            processCommands, diskCommands,    clockCommands};

/** Parses `at N EVENT COUNT: COMMAND`. */
static int addTriggerCommand(const char *text) {
  char name[64], event[32];
  unsigned count;
  int start = 0;
  Machine *machine;
  if (sscanf(text, "%63s %31s %u: %n", name, event, &count, &start) != 3 || start == 0) return INVALID;
  if (!readMachine(name, &machine) || text[start] == 0) return INVALID;
  return addTrigger(machine, event, count, executeCommand, text + start) ? DONE : INVALID;
}

/**
 * Nodes cannot observe a command that only asks for something. They observe a name only by looking it up, and a Compose
 * project's names change with its directory.
 */
static bool isUnobservable(const char *text) {
  static const char *const queries[] = {"traffic", "processes ", "losses ", "counters ", "random", "timeouts",
                                        "spared ", "log ", "holds", "listeners ", "start-run", "finish-run", "call-count", "tap",
                                        "moments", "hostname ", "hide-names "};
  for (size_t i = 0; i < sizeof queries / sizeof *queries; i++)
    if (strncmp(text, queries[i], strlen(queries[i])) == 0) return true;
  return strncmp(text, "clock ", 6) == 0 && strchr(text + 6, ' ') == NULL;
}

int executeCommand(const char *text, char *answer, int size) {
  char copy[65536];
  Command command = {.answer = answer, .size = size};
  if (!isUnobservable(text)) trace("command %s", text);
  if (strncmp(text, "at ", 3) == 0) return addTriggerCommand(text + 3);
  snprintf(copy, sizeof copy, "%s", text);
  const char *name = strtok(copy, " ");
  for (char *word; (word = strtok(NULL, " ")) != NULL; command.words[command.count++] = word)
    if (command.count == MAX_WORDS) return INVALID;
  if (name == NULL) return INVALID;
  for (size_t i = 0; i < sizeof groups / sizeof *groups; i++)
    for (const CommandType *type = groups[i]; type->name != NULL; type++)
      if (strcmp(name, type->name) == 0) return type->execute(&command);
  return INVALID;
}
