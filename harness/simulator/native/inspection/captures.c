#include "inspection/captures.h"

#include <fcntl.h>
#include <string.h>

#include "inspection/core-file.h"
#include "inspection/journal.h"
#include "inspection/programs.h"
#include "support/fail.h"
#include "support/posix.h"

static int *stackEvents;
static int stackCount, captureCount;
static struct {
  char node[48];
  u64 time;
  Process *lastActive;
  bool isTaken;
} core = {.time = FOREVER};

void requestStack(int event) {
  stackEvents = grow(stackEvents, stackCount, sizeof event);
  stackEvents[stackCount++] = event;
}

void requestCore(const char *node, u64 time) {
  snprintf(core.node, sizeof core.node, "%s", node);
  core.time = time;
}

static void journalLibraries(const Thread *thread, const Mappings *mappings) {
  char path[4352];
  const Mapping *first = NULL;
  for (const Mapping *mapping = mappings->all; mapping < mappings->all + mappings->count; mapping++) {
    if (mapping->offset == 0) first = mapping;
    if (!mapping->isCode || mapping->isShared || first == NULL || first->path[0] != '/') continue;
    snprintf(path, sizeof path, "/proc/%d/root%s", thread->tid, first->path);
    const int inRoot = copyOut(path), file = inRoot < 0 ? copyOut(first->path) : inRoot;
    beginMachineEvent("mapping", thread->process->machine);
    addNumber("capture", captureCount);
    addText("path", first->path);
    addNumber("file", file);
    addNumber("address", (long long)first->start);
    endEvent();
    first = NULL;
  }
}

static void capture(Thread *thread, int event, bool isComplete) {
  char name[32];
  Mappings mappings = readMappings(thread);
  snprintf(name, sizeof name, "core-%d", captureCount);
  CLOSED_AT_END file = openInspected(name, O_WRONLY | O_CREAT | O_TRUNC);
  writeCore(file, thread, &mappings, isComplete);
  journalLibraries(thread, &mappings);
  freeMappings(&mappings);
  for (int i = -1; i < (isComplete ? threadCount : 0); i++) {
    Thread *each = i < 0 ? thread : threads[i];
    if (i >= 0 && (each == thread || each->process != thread->process || each->state >= LEAVING)) continue;
    beginThreadEvent("capture", each);
    addNumber("capture", captureCount);
    addNumber("event", event);
    endEvent();
  }
  captureCount++;
}

void captureAtEvent(Thread *thread, int event) {
  for (int i = 0; i < stackCount; i++)
    if (stackEvents[i] == event) capture(thread, event, false);
  if (strcmp(thread->process->machine->name, core.node) != 0) return;
  core.lastActive = thread->process;
  // A signal takes no time, so it may follow a call at the same moment. The last core file counts.
  if (core.isTaken ? now() != core.time : now() < core.time) return;
  core.time = now();
  core.isTaken = true;
  capture(thread, event, true);
}

void captureIfOverdue(void) {
  Thread *chosen = NULL;
  if (core.isTaken || now() <= core.time) return;
  core.isTaken = true;
  for (int i = threadCount - 1; i >= 0; i--) {
    Thread *thread = threads[i];
    if (thread->state >= LEAVING || strcmp(thread->process->machine->name, core.node) != 0) continue;
    if (chosen == NULL || thread->process == chosen->process || thread->process == core.lastActive) chosen = thread;
  }
  if (chosen != NULL) capture(chosen, -1, true);
}
