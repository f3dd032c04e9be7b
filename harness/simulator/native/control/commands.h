// Commands from processes on the controller. Opening `/sim/COMMAND` executes the command, and reading it returns the reply.
#ifndef CONTROL_COMMANDS_H
#define CONTROL_COMMANDS_H

/** Returns the length of the reply, or -1 if the command is invalid. */
int executeCommand(const char *command, char *answer, int size);

#endif
