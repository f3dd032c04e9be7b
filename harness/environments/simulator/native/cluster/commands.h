// Commands from programs on `lab`: opening the file `/sim/COMMAND` carries it out, and reading it gives the answer.
#ifndef CLUSTER_COMMANDS_H
#define CLUSTER_COMMANDS_H

/** Returns the length of the answer; -1: there is no such command. */
int executeCommand(const char *command, char *answer, int size);

#endif
