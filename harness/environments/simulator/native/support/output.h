// What the programs of `lab` print. They write to files, so that a slow reader outside changes nothing inside.
#ifndef SUPPORT_OUTPUT_H
#define SUPPORT_OUTPUT_H

void openOutputs(const char *folder);
/** For the process that becomes the first program. */
void useOutputs(void);
/** Prints what has been written since the last time. */
void passOutput(void);

#endif
