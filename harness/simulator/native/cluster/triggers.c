#include "cluster/triggers.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/events.h"
#include "cluster/trace.h"
#include "support/fail.h"
#include "support/per-run.h"

typedef struct Trigger {
  Machine *machine;
  EventKind kind;
  unsigned left; // 0: it is due
  u64 firesAt;   // 0: not scheduled yet
  Executor executor;
  char *command;
  struct Trigger *next;
} Trigger;

static const char *const names[EVENT_KINDS] = {
    "sends", "replies", "writes", "syncs", "multi-sector-writes", "unsynced-replies", "disk-calls", "rare-disk-calls",
};
static PER_RUN Trigger *triggers;

bool addTrigger(Machine *machine, const char *event, unsigned count, Executor executor, const char *command) {
  for (int kind = 0; kind < EVENT_KINDS; kind++) {
    if (strcmp(event, names[kind]) != 0 || count == 0) continue;
    Trigger *trigger = allocate(sizeof *trigger);
    *trigger = (Trigger){machine, (EventKind)kind, count, 0, executor, strdup(command), triggers};
    triggers = trigger;
    return true;
  }
  return false;
}

bool isAwaited(const Machine *machine, EventKind kind) {
  for (const Trigger *trigger = triggers; trigger != NULL; trigger = trigger->next)
    if (trigger->machine == machine && trigger->kind == kind) return true;
  return false;
}

void forgetTriggers(const Machine *machine) {
  for (Trigger **place = &triggers; *place != NULL;) {
    Trigger *trigger = *place;
    if (trigger->machine != machine) {
      place = &trigger->next;
      continue;
    }
    *place = trigger->next;
    free(trigger->command);
    free(trigger);
  }
}

static void execute(void *subject, u64 detail) {
  Trigger *trigger = subject;
  char answer[4096];
  (void)detail;
  trace("triggered: %s", trigger->command);
  trigger->executor(trigger->command, answer, sizeof answer);
  free(trigger->command);
  free(trigger);
}

/** Takes all of them off the list first, because a command that kills the machine discards its triggers. */
static void fireDueTriggers(void *machine, u64 time) {
  for (Trigger **place = &triggers; *place != NULL;) {
    Trigger *trigger = *place;
    if (trigger->machine != machine || trigger->left > 0 || trigger->firesAt != time) {
      place = &trigger->next;
      continue;
    }
    *place = trigger->next;
    scheduleEvent(now(), execute, trigger, 0);
  }
}

bool countEvent(const Machine *machine, EventKind kind) {
  bool isDue = false;
  for (Trigger *trigger = triggers; trigger != NULL; trigger = trigger->next)
    if (trigger->machine == machine && trigger->kind == kind && trigger->left > 0) isDue |= --trigger->left == 0;
  return isDue;
}

void fireTriggersAt(Machine *machine, u64 time) {
  for (Trigger *trigger = triggers; trigger != NULL; trigger = trigger->next)
    if (trigger->machine == machine && trigger->left == 0 && trigger->firesAt == 0) trigger->firesAt = time;
  if (time == now())
    fireDueTriggers(machine, time);
  else
    scheduleEvent(time, fireDueTriggers, machine, time);
}

// The command runs before any thread continues, but not inside the triggering call, since it may kill the caller.
void noticeEvent(Machine *machine, EventKind kind) {
  if (countEvent(machine, kind)) fireTriggersAt(machine, now());
}
