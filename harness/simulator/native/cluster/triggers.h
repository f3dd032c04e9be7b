// Commands that execute at an exact moment: on a machine's Nth message, write or sync.
#ifndef CLUSTER_TRIGGERS_H
#define CLUSTER_TRIGGERS_H

#include "cluster/machine.h"

typedef enum {
  SENDS,               // a message has been sent to a machine other than `controller`
  REPLIES,             // a reply has been sent to `controller`, where the clients run
  WRITES,              // a file has been written, but not synced
  SYNCS,               // a sync is about to begin
  MULTI_SECTOR_WRITES, // a write that a power loss can tear
  UNSYNCED_REPLIES,    // a reply while the disk has unsynced changes and no sync is running
  DISK_CALLS,          // a call that changes the disk is about to begin; it stalls until the command executes
  RARE_DISK_CALLS,     // like DISK_CALLS, but only calls that the machine seldom makes, such as a rename
  EVENT_KINDS
} EventKind;

/** Returns the length of the reply, or -1 if the command is invalid. */
typedef int (*Executor)(const char *command, char *answer, int size);

/** Returns false for an unknown event. */
bool addTrigger(Machine *machine, const char *event, unsigned count, Executor executor, const char *command);
/** Call this when the machine's processes have exited, so that pending triggers do not hit their successors. */
void forgetTriggers(const Machine *machine);
/** Counts an event, and executes the commands of the triggers that were waiting for it. */
void noticeEvent(Machine *machine, EventKind kind);
/** Only counts an event. Returns true if that makes a trigger due; call `fireTriggersAt` then. */
bool countEvent(const Machine *machine, EventKind kind);
void fireTriggersAt(Machine *machine, u64 time);
/** Whether a trigger is waiting for this kind of event. */
bool isAwaited(const Machine *machine, EventKind kind);

#endif
