#include "control/serving.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "blocking/exits.h"
#include "cluster/trace.h"
#include "control/summary.h"
#include "disk/written-bytes.h"
#include "network/addresses.h"
#include "network/links.h"
#include "sandbox/image-mounts.h"
#include "sandbox/sandbox.h"
#include "scheduler/scheduler.h"
#include "support/fail.h"
#include "support/output.h"
#include "support/per-run.h"

enum { MAX_PATH = 4096, MAX_OWN_DESCRIPTOR = 256 };

static const char *root;
static Process *controller;
static char seed[32], out[MAX_PATH], summary[MAX_PATH], traceFile[MAX_PATH];
static bool hasRun;
static pid_t owner;
static bool isOwnDescriptor[MAX_OWN_DESCRIPTOR]; // open before the first run

static void forEachDescriptor(void (*visit)(int descriptor)) {
  DIR *descriptors = opendir("/proc/self/fd");
  if (descriptors == NULL) failCall("/proc/self/fd");
  for (const struct dirent *entry; (entry = readdir(descriptors)) != NULL;)
    if (entry->d_name[0] != '.' && atoi(entry->d_name) != dirfd(descriptors)) visit(atoi(entry->d_name));
  closedir(descriptors);
}

static void markOwn(int descriptor) {
  if (descriptor < MAX_OWN_DESCRIPTOR) isOwnDescriptor[descriptor] = true;
}

static void closeIfOfRun(int descriptor) {
  if (descriptor < MAX_OWN_DESCRIPTOR && isOwnDescriptor[descriptor]) return;
  for (int i = 0; i < threadCount; i++)
    for (int k = 0; k < threads[i]->watchedCount; k++)
      if (threads[i]->watched[k].fd == descriptor) return;
  close(descriptor);
}

void saveUnfinishedRun(void) {
  if (!hasRun || getpid() != owner) return;
  hasRun = false;
  moveRunFiles(root, out);
}

void beginServing(const char *directory, Process *first) {
  root = directory;
  controller = first;
  owner = getpid();
  atexit(saveUnfinishedRun);
  forEachDescriptor(markOwn);
  savePerRunState();
}

static void killAllButController(void) {
  int status;
  for (int i = 0; i < processCount; i++)
    if (processes[i] != controller) killProcess(processes[i]);
  // Orphans would keep their PIDs.
  for (pid_t pid; (pid = waitpid(-1, &status, WNOHANG | __WALL)) > 0;) noticeOther(pid, status);
}

bool finishServedRun(int exitCode) {
  if (!hasRun) return false;
  hasRun = false;
  killAllButController();
  traceRememberedFiles();
  closeTrace();
  writeSummary(summary, seed, exitCode);
  moveRunFiles(root, out);
  passOutput();
  fputs("\nfaultline-simulator-done\n", stderr);
  return true;
}

/** Returns false at the end of stdin. */
static bool readLine(char *to, int size) {
  for (int length = 0; length < size;) {
    const ssize_t count = read(STDIN_FILENO, to + length, 1);
    if (count < 0 && errno == EINTR) continue;
    if (count != 1) return false;
    if (to[length++] != '\n') continue;
    to[length - 1] = 0;
    return true;
  }
  fail("a request is too long");
}

/** Virtual time starts again at 0, but the controller's monotonic clock keeps running. */
static void resetTime(void) {
  const u64 shift = now() - now() % MILLISECONDS;
  const u64 uptime = readClock(controller->machine->clock, CLOCK_MONOTONIC) / MILLISECONDS * MILLISECONDS;
  for (int i = 0; i < threadCount; i++) {
    Thread *thread = threads[i];
    if (thread->deadline < FOREVER / 2) thread->deadline = thread->deadline > shift ? thread->deadline - shift : 0;
    thread->pace = (Pace){0};
  }
  controller->allowance = (Allowance){0};
  resetClocks();
  controller->machine->clock->monotonic.base = uptime + MILLISECONDS;
}

int startServedRun(char *line, int size) {
  if (controller == NULL) return -1;
  const bool hasRequest = readLine(seed, sizeof seed) && readLine(out, sizeof out) && readLine(summary, sizeof summary) &&
                          readLine(traceFile, sizeof traceFile) && readLine(line, size);
  if (!hasRequest) return 0;
  killAllButController();
  forEachDescriptor(closeIfOfRun);
  removeContainers(root);
  resetTime();
  restorePerRunState();
  resetLinks();
  renewSocketNames();
  if (traceFile[0] != 0) openTrace(traceFile);
  seedRun(strtoull(seed, NULL, 10));
  hasRun = true;
  return (int)strlen(line);
}
