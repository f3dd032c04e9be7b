#include "syscalls/pids.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "sandbox/sandbox.h"
#include "support/per-run.h"
#include "tracing/tracee.h"

typedef struct {
  pid_t first, end, last;
} PidRange;

// Both end below 32768, the lowest default of kernel.pid_max.
static PER_RUN PidRange ranges[] = {[NODES] = {100, 24000, 99}, [CONTROLLER] = {25000, 32000, 24999}};
static PidRange *current = &ranges[CONTROLLER];
static int lastPidFile = -1;
static PER_RUN bool isNodeProcessNext;

void openPids(void) {
  if (hasFixedProcessNumbers()) lastPidFile = open("/proc/sys/kernel/ns_last_pid", O_WRONLY | O_CLOEXEC);
}

void expectNodeProcess(void) {
  isNodeProcessNext = true;
}

static void chooseRange(Thread *thread) {
  char text[16];
  const bool isForNode = isNodeProcessNext && isController(thread) && thread->number == 0;
  if (isForNode) isNodeProcessNext = false;
  current = &ranges[isForNode ? NODES : partyOf(thread)];
  const int length = snprintf(text, sizeof text, "%d", current->last);
  if (lastPidFile >= 0 && pwrite(lastPidFile, text, (size_t)length, 0) != length) lastPidFile = -1;
}

void callClone(Thread *thread) {
  beginCall(thread, chooseRange);
}

void noticePid(pid_t pid) {
  current->last = pid < current->end ? pid : current->first - 1;
}
