// The moments at which the controller can act before any node continues: a message leaves, or a sync begins or ends. Their reader is
// harness/simulator/simulated-moments.ts. The controller gets its turn at each, so watching them does not change a run.
#ifndef CLUSTER_MOMENTS_H
#define CLUSTER_MOMENTS_H

#include "cluster/thread.h"
#include "support/text.h"

typedef enum { MESSAGE_LEAVES, REPLY_LEAVES, SYNC_BEGINS, SYNC_ENDS } MomentKind;

typedef struct {
  MomentKind kind;
  const Machine *from, *to; // the same for a sync
  struct Fate *fate;        // of the message (network/fates.h); NULL: none is on its way
  size_t size;
  u64 diskSites;   // the kinds of disk calls since the node's last message, one bit for each; for a sync, the last
  bool isUnsynced; // a power loss would take something from the node
  bool isResponse; // the first data that a server sends after receiving some
  bool isCut;
} Moment;

/** Replaces the watched machines and kinds, which have one bit each. `listener` is the process to wake with SIGURG. */
void watchMoments(u64 machineSet, unsigned kinds, Process *listener);

bool isMomentListener(const Process *process);
bool isMomentWatched(MomentKind kind, const Machine *from);
void noteMoment(Moment moment);
/** Whether there has been a moment since the controller's last turn. */
bool hasNewMoments(void);
/** Call this as the controller's turn begins. Returns the process to wake, or NULL. */
Process *takeMomentListener(void);
/** Appends a line for each watched moment that has not been described yet. */
void describeMoments(Text *text);
/** NULL unless the moment with this number is a message, and no time has passed since. */
struct Fate *fateAtMoment(u64 number);

#endif
