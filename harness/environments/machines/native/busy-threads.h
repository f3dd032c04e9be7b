// Threads that make calls without ever waiting, as one does that reads a closed connection in a loop. A call takes next to no virtual
// time, so that such a thread would make a simulated second last a minute. It rests between its calls, and more often the longer it goes on.
#ifndef BUSY_THREADS_H
#define BUSY_THREADS_H

#include "thread.h"

/** At each of its calls, before that is handled. */
void paceThread(Thread *thread);
bool isResting(const Thread *thread);

#endif
