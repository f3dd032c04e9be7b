// What will happen at moments of virtual time: messages that arrive, alarms, timers.
#ifndef SCHEDULER_EVENTS_H
#define SCHEDULER_EVENTS_H

#include "support/random.h"

/** `subject` and `detail` are passed on to `happen`. Events of one moment happen in the order in which they were
 * planned. */
void scheduleEvent(u64 at, void (*happen)(void *subject, u64 detail), void *subject, u64 detail);
/** The moment of the next event; FOREVER: there is none. */
u64 nextEvent(void);
/** Runs everything that is due. */
void runEvents(void);

#endif
