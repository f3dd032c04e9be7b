// Output from the processes on `lab`. It goes through files, so that a slow reader cannot affect the simulation.
#ifndef SUPPORT_OUTPUT_H
#define SUPPORT_OUTPUT_H

void openOutputs(const char *folder);
/** Called in the first process just before exec. */
void useOutputs(void);
/** Prints any new output. */
void passOutput(void);

#endif
