// Commands that are carried out at an exact moment: at the N-th message, write or sync of a machine.
#ifndef CLUSTER_TRIGGERS_H
#define CLUSTER_TRIGGERS_H

#include "cluster/machine.h"

typedef enum {
  SENDS,               // to another machine than `lab`; the message has left
  REPLIES,             // to `lab`, where the clients are; the answer has left
  WRITES,              // to a file; it is written, and not synced
  SYNCS,               // of a file; it has not begun
  MULTI_SECTOR_WRITES, // a write that a power loss can tear
  UNSYNCED_REPLIES,    // a reply while the disk has unsynced changes and no sync is running
  EVENT_KINDS
} EventKind;

/** False: there is no such event. */
bool addTrigger(Machine *machine, const char *event, unsigned count, const char *command);
/** Its programs have ended: what was to hit them must not hit the next ones. */
void forgetTriggers(const Machine *machine);
void noticeEvent(Machine *machine, EventKind kind);
/** Whether something waits for such events. */
bool isAwaited(const Machine *machine, EventKind kind);

#endif
