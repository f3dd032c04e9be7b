// The queue of future events in virtual time: message arrivals, alarms and timers.
#ifndef CLUSTER_EVENTS_H
#define CLUSTER_EVENTS_H

#include "support/random.h"

/**
 * `subject` and `detail` are passed to `happen`. Simultaneous events fire in the order in which they were scheduled.
 */
void scheduleEvent(u64 at, void (*happen)(void *subject, u64 detail), void *subject, u64 detail);
/** The time of the next event, or FOREVER if there is none. */
u64 nextEvent(void);
/** Runs everything that is due. */
void runEvents(void);

#endif
