// Writes the requested core files, and journals each as a `capture` event after the files that it maps.
#ifndef INSPECTION_CAPTURES_H
#define INSPECTION_CAPTURES_H

#include "cluster/thread.h"

void requestStack(int event);
void requestCore(const char *node, u64 time);

/** The thread has just caused this event of the journal. */
void captureAtEvent(Thread *thread, int event);
/** Captures a node that had no event at the requested time. */
void captureIfOverdue(void);

#endif
