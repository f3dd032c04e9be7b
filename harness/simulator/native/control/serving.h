// Serves several runs with one controller process, whose code is then already loaded and compiled. Each run starts from
// the same state as in a new simulator.
//
// A request is five lines on stdin: the seed, the directory for the run's files, the summary file, the trace file or
// nothing, and a line for the controller. The simulator answers with `faultline-simulator-done` on stderr.
#ifndef CONTROL_SERVING_H
#define CONTROL_SERVING_H

#include "cluster/thread.h"

/** Called before the controller has run. */
void beginServing(const char *root, Process *controller);
/** Saves the current run's files and summary. Returns false if there is no run. */
bool finishServedRun(int exitCode);
/** Called when the simulator exits. The run that it was serving may have recorded a violation. */
void saveUnfinishedRun(void);
/** Waits for a request and starts its run. Returns the length of the controller's line: 0 at the end of stdin, -1 if not serving. */
int startServedRun(char *line, int size);

#endif
