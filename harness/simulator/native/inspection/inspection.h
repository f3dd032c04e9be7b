// Looks into the nodes during a replay, without changing the run: it draws no random numbers, passes no time and ends
// no turn. It writes a journal of the nodes' I/O into a directory, and serves the lines of `requests.txt` there:
//
//   stack EVENT                      a core file with the stack of the thread that causes this event of the journal
//   core NODE TIME                   a complete core file of the node's process at this time
//   watch NODE PROCESS FROM TO FILE  journal the entries into the functions whose addresses are in FILE
#ifndef INSPECTION_INSPECTION_H
#define INSPECTION_INSPECTION_H

#include "cluster/thread.h"

void openInspection(const char *directory);
void closeInspection(void);

/** Call this before any thread is resumed. */
void inspectTurn(void);
/** Call this at each stop. Returns true if the thread stopped only for the inspection, and must resume at once. */
bool passInspection(Thread *thread, int status);
/** Call this after a stop has been handled. */
void inspectStop(Thread *thread, int status);

#endif
