#include "syscalls/slow-activity.h"

#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include "cluster/trace.h"
#include "network/socket.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "tracing/tracee.h"

// Each activity that shows up in a survey is equally likely to be chosen, however few calls it makes.
#define SURVEY_TIME (100 * MILLISECONDS)
#define MAX_SILENCE SECONDS // after this, the activity has probably ended, and another one is chosen
enum { MAX_CANDIDATES = 64, MAX_FREE_CALLS = 16 };

typedef struct {
  const Process *process;
  u64 id; // a thread's number, or a descriptor
} Activity;

typedef struct {
  u64 delay; // 0: nothing is slow
  bool isConnection;
  Stream stream;
  Activity candidates[MAX_CANDIDATES], chosen;
  int candidateCount;
  u64 surveyEnd, chosenUntil;
  u64 freeCalls; // a slow thread makes this many calls before its next delay
} SlowActivity;

static PER_RUN SlowActivity slowActivities[MAX_MACHINES];
static PER_RUN u64 delayedCalls[MAX_MACHINES];

bool setSlowActivity(const Machine *machine, const char *kind, u64 delay) {
  const bool isConnection = strcmp(kind, "connection") == 0;
  if (!isConnection && strcmp(kind, "thread") != 0) return false;
  const Stream stream = streamOf(SLOW_ACTIVITIES, (u64)machine->number, now() / MILLISECONDS);
  slowActivities[machine->number] = (SlowActivity){.delay = delay, .isConnection = isConnection, .stream = stream};
  return true;
}

static bool sendsToNetwork(const Thread *thread) {
  ARGUMENTS(thread, descriptor);
  const long call = callNumber(thread);
  struct stat status;
  if (call != SYS_write && call != SYS_writev && call != SYS_sendto && call != SYS_sendmsg && call != SYS_sendfile)
    return false;
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.descriptor);
  return fstat(borrowed, &status) == 0 && S_ISSOCK(status.st_mode) && findSocket(status.st_ino) != NULL;
}

static bool isSame(Activity a, Activity b) {
  return a.process == b.process && a.id == b.id;
}

static void survey(SlowActivity *slow, Activity activity) {
  if (slow->candidateCount == 0) slow->surveyEnd = now() + SURVEY_TIME;
  bool isKnown = false;
  for (int i = 0; i < slow->candidateCount; i++) isKnown |= isSame(slow->candidates[i], activity);
  if (!isKnown && slow->candidateCount < MAX_CANDIDATES) slow->candidates[slow->candidateCount++] = activity;
  if (now() < slow->surveyEnd) return;
  slow->chosen = slow->candidates[drawFrom(&slow->stream) % (u64)slow->candidateCount];
  slow->chosenUntil = now() + MAX_SILENCE;
  slow->candidateCount = 0;
}

void delayIfSlow(Thread *thread) {
  const int machine = thread->process->machine->number;
  SlowActivity *slow = &slowActivities[machine];
  if (slow->delay == 0 || thread->isRepeat || (slow->isConnection && !sendsToNetwork(thread))) return;
  const u64 id = slow->isConnection ? (uint32_t)argumentsOf(thread).at[0] : (u64)thread->number;
  const Activity activity = {thread->process, id};
  if (now() >= slow->chosenUntil) survey(slow, activity);
  if (now() >= slow->chosenUntil || !isSame(activity, slow->chosen)) return;
  slow->chosenUntil = now() + slow->delay + MAX_SILENCE;
  if (slow->freeCalls > 0) {
    slow->freeCalls--;
    return;
  }
  if (!slow->isConnection) slow->freeCalls = drawFrom(&slow->stream) % MAX_FREE_CALLS;
  traceProcess(thread->process, "is delayed in thread %d", thread->number);
  delayedCalls[machine]++;
  thread->pace.restsUntil = now() + slow->delay;
  expectDeadline(thread, thread->pace.restsUntil);
}

u64 delayedCallCount(const Machine *machine) {
  return delayedCalls[machine->number];
}
