// Journals the system calls that send or receive messages, write files or sync them.
#ifndef INSPECTION_IO_EVENTS_H
#define INSPECTION_IO_EVENTS_H

#include "cluster/thread.h"

/** Call this when the thread has made a call. Returns whether `journalResult` needs its result. */
bool journalCall(Thread *thread);
void journalResult(Thread *thread, long result);
void journalPowerLoss(const Machine *machine);

#endif
