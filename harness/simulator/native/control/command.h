// What the handlers of the controller's commands share.
#ifndef CONTROL_COMMAND_H
#define CONTROL_COMMAND_H

#include "cluster/machine.h"

enum { MAX_WORDS = MAX_MACHINES * MAX_MACHINES + 8, INVALID = -1, DONE = 0 };

typedef struct {
  char *words[MAX_WORDS + 1]; // without the name of the command
  int count;
  char *answer;
  int size;
} Command;

typedef struct {
  const char *name;
  /** Returns the length of the answer, or INVALID. */
  int (*execute)(Command *);
} CommandType;

/** Each ends with an entry without a name. */
extern const CommandType setupCommands[], networkCommands[], momentCommands[], processCommands[], diskCommands[],
    clockCommands[];

/** Parses the whole word as a number. */
bool readNumber(const char *word, double *number);
bool readMachine(const char *word, Machine **machine);
/** Parses `NODE KIND AMOUNT`. */
bool readNodeFault(const Command *command, Machine **machine, u64 *amount);

#endif
