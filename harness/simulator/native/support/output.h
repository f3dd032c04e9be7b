// Output from the processes on the controller. It goes through files, so that a slow reader cannot affect the simulation.
#ifndef SUPPORT_OUTPUT_H
#define SUPPORT_OUTPUT_H

void openOutputs(const char *directory);
/** Called in the first process just before exec. */
void useOutputs(void);
/** Prints any new output. */
void passOutput(void);

#endif
