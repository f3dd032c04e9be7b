// The journal: one JSON object per line and event. Its reader is harness/campaigns/why/inspection/journal.ts.
#ifndef INSPECTION_JOURNAL_H
#define INSPECTION_JOURNAL_H

#include <stdio.h>

#include "cluster/thread.h"

void openJournal(const char *directory);
void closeJournal(void);
/** Opens a file in the journal's directory, or exits. */
int openInspected(const char *name, int flags);

void beginMachineEvent(const char *kind, const Machine *machine);
void beginProcessEvent(const char *kind, const Process *process);
/** Adds the thread or goroutine, and for Go its stack. */
void beginThreadEvent(const char *kind, Thread *thread);
/** Like `beginThreadEvent`, at the first instruction of a function. */
void beginEntryEvent(Thread *thread);

void addNumber(const char *name, long long value);
void addText(const char *name, const char *value);
/** In hexadecimal. */
void addBytes(const char *name, const unsigned char *bytes, size_t size);

void endEvent(void);
/** Numbers the event, and makes the captures that were requested for it. */
void endThreadEvent(Thread *thread);

#endif
