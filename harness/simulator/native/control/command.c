#include "control/command.h"

#include <stdlib.h>

bool readNumber(const char *word, double *number) {
  char *end;
  if (word == NULL || *word == 0) return false;
  *number = strtod(word, &end);
  return *end == 0 && *number == *number;
}

bool readMachine(const char *word, Machine **machine) {
  *machine = word == NULL ? NULL : existingMachine(word);
  return *machine != NULL;
}

bool readNodeFault(const Command *command, Machine **machine, u64 *amount) {
  double number;
  if (command->count != 3 || !readMachine(command->words[0], machine) || isControllerMachine(*machine)) return false;
  if (!readNumber(command->words[2], &number) || number < 0 || number > 1e9) return false;
  *amount = (u64)number;
  return true;
}
