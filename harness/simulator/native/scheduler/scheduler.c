#include "scheduler/scheduler.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "blocking/allowance.h"
#include "blocking/busy-threads.h"
#include "blocking/exits.h"
#include "blocking/parking.h"
#include "blocking/pauses.h"
#include "blocking/poll.h"
#include "blocking/signals.h"
#include "cluster/cpu-time.h"
#include "cluster/events.h"
#include "cluster/moments.h"
#include "cluster/trace.h"
#include "coverage/breakpoints.h"
#include "inspection/inspection.h"
#include "network/tcp.h"
#include "scheduler/controller.h"
#include "scheduler/program-start.h"
#include "scheduler/waiting-loops.h"
#include "support/fail.h"
#include "support/output.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "syscalls/instructions.h"
#include "syscalls/pids.h"
#include "syscalls/table.h"
#include "tracing/probes.h"
#include "tracing/tracee.h"

enum {
  SYSCALL_STOP = SIGTRAP | 0x80,
  END_OF_LOOP = 0xff, // in place of a signal, for a turn that a probe has ended
  CALLS_BETWEEN_MESSAGES = 64,
  TICKS_PER_SECOND = 100, // the unit of CPU time in /proc
  SHORT_TICK = 20,        // milliseconds
  MAX_KERNEL_WAIT = 10000,
  // In units of CPU time. After two, the thread is past the start of its last call, where a signal could restart that.
  FIRST_PROBE = 2,
  PROBE_PAUSE = 30,
};
#define MAX_TURN (3 * MILLISECONDS) // for a thread that only reads the clock

int tickMilliseconds = 250;
u64 stopAt = FOREVER;
PER_RUN int interruptions;
PER_RUN const Machine *firstInterrupted;
PER_RUN u64 firstInterruptedAt;
PER_RUN bool wasSignalledFromOutside;
PER_RUN u64 signalledAt;

static volatile sig_atomic_t outsideSignal;
static int pauseOfLooks;
/** Threads switch at one in this many stops. It varies by seed: some bugs need few switches, and others many. */
static u64 switchOdds;

static void keepSignal(int signal) {
  if (signal != SIGALRM) outsideSignal = signal;
}

static void lookEvery(int milliseconds) {
  const struct timeval interval = {0, milliseconds * 1000};
  pauseOfLooks = milliseconds;
  setitimer(ITIMER_REAL, &(struct itimerval){interval, interval}, NULL);
}

static void awaitSignals(void) {
  const struct sigaction action = {.sa_handler = keepSignal}; // interrupts `waitpid`
  const int signals[] = {SIGALRM, SIGINT, SIGTERM, SIGHUP};
  for (int i = 0; i < 4; i++) sigaction(signals[i], &action, NULL);
  // Keeps the kernel from sending a signal each time a tracee stops.
  sigaction(SIGCHLD, &(struct sigaction){.sa_handler = SIG_DFL, .sa_flags = SA_NOCLDSTOP}, NULL);
  lookEvery(tickMilliseconds);
}

/** How long a thread has run without making a trapped system call. */
typedef struct {
  int milliseconds;
  unsigned long cpuTime, spent;
  unsigned long nextProbe; // at this value of `spent`
  bool isProbed;           // a probe is on its way
} Watch;

static void probe(const Thread *thread, Watch *watch) {
  watch->isProbed = true;
  sendProbe(thread);
}

/** Once one loop has been preempted, the run is no longer reproducible, so no more time is spent on others. */
static bool isPatient(const Thread *thread) {
  return interruptions == 0 || isController(thread);
}

/** Uses CPU time rather than wall-clock time, so that load on the host cannot change the run. */
static bool isTooLong(const Thread *thread, const Watch *watch) {
  return watch->spent > (isPatient(thread) ? (unsigned long)maxLoopSeconds * TICKS_PER_SECOND : FIRST_PROBE - 1);
}

/** Ends the turn of a thread that is in a loop without system calls. */
static void leaveLoop(Thread *thread, const Watch *watch) {
  thread->loopTime += watch->spent;
  if (isController(thread)) refuseEndlessLoop(thread->loopTime * SECONDS / TICKS_PER_SECOND);
  // Processes that spin tend to do so repeatedly, so checking more often saves time.
  if (pauseOfLooks > SHORT_TICK) lookEvery(SHORT_TICK);
  thread->yields = true;
  if (!isOnController(thread) || !canOtherControllerThreadRun(thread)) restAfterLoop(thread);
}

/** Real time has decided where the thread stops, so the run may not repeat. */
static void recordInterruption(const Thread *thread) {
  const Process *process = thread->process;
  trace("%s: process %d is interrupted by real time", process->machine->name, process->numberOnMachine);
  if (interruptions++ > 0) return;
  firstInterrupted = process->machine;
  firstInterruptedAt = now();
}

static void checkLoop(const Thread *thread, Watch *watch) {
  char path[64], text[1024], state;
  unsigned long user, system;
  snprintf(path, sizeof path, "/proc/%d/task/%d/stat", thread->process->pid, thread->tid);
  if (readFile(path, text, sizeof text) < 0) return;
  const char *end = strrchr(text, ')');
  if (end == NULL ||
      sscanf(end + 1, " %c %*d %*d %*d %*d %*d %*u %*u %*u %*u %*u %lu %lu", &state, &user, &system) != 3)
    return;
  if (watch->milliseconds == 0) watch->cpuTime = user + system;
  watch->milliseconds += pauseOfLooks;
  watch->spent = user + system - watch->cpuTime;
  const bool isDue = watch->spent >= watch->nextProbe || isTooLong(thread, watch);
  if (state == 'R' && isDue && !watch->isProbed && !thread->stopsAtExit) probe(thread, watch);
  if (state == 'S' && watch->milliseconds > MAX_KERNEL_WAIT) {
    snprintf(path, sizeof path, "/proc/%d/syscall", thread->tid);
    long number = -1;
    if (readFile(path, text, sizeof text) > 0) sscanf(text, "%ld", &number);
    fail("%s is blocked in %s, which is not simulated", programName(thread), callName(number));
  }
}

static int resumeRequest(const Thread *thread) {
  return thread->stopsAtExit || thread->isResultInspected ? PTRACE_SYSCALL : PTRACE_CONT;
}

/** Called when the thread has stopped for a probe. Returns false if it resumes immediately, as if nothing had happened. */
static bool endsTurn(Thread *thread, Watch *watch, int *status) {
  const int atProbe = END_OF_LOOP << 8 | 0x7f; // as `waitpid` reports a stop
  *status = atProbe;
  if (outsideSignal != 0) return true; // `passOutsideSignal` records that
  if (isPatient(thread) && reachEndOfTurn(thread, status)) {
    traceProcess(thread->process, "spins");
    leaveLoop(thread, watch);
    return true;
  }
  // A single step leaves its flag in a register that the call saves.
  if (*status != atProbe) return !takeBackCall(thread, *status);
  if (isTooLong(thread, watch)) {
    recordInterruption(thread);
    leaveLoop(thread, watch);
    return true;
  }
  // A thread may begin to spin after it has computed. Probes are costly, so they become rarer.
  watch->nextProbe = 3 * watch->spent + PROBE_PAUSE;
  return false;
}

/** Returns false if only a probe has seen the stop, and the thread has resumed. */
static bool takeStop(Thread *thread, Watch *watch, int *status) {
  const bool wasProbed = watch->isProbed, isAtProbe = isProbe(thread, *status);
  watch->isProbed = false;
  if (isAtProbe) repeatCutCall(thread);
  if (isAtProbe && wasProbed && endsTurn(thread, watch, status)) return true;
  if (!isAtProbe && !(wasProbed && takeBackCall(thread, *status))) return true;
  if (ptrace(resumeRequest(thread), thread->tid, 0, 0) != 0 && errno != ESRCH) failCall("resume a loop");
  return false;
}

/** A thread other than the main one has called exec, so it takes over the process's PID. */
static void renameThread(Thread *thread) {
  for (int i = 0; i < threadCount; i++) {
    Thread *other = threads[i];
    if (other == thread || other->process != thread->process || other->state == DEAD) continue;
    returnBorrowed(other);
    other->state = DEAD;
    thread->process->livingThreads--;
  }
  thread->tid = thread->process->pid;
}

static int awaitThread(Thread *thread) {
  Watch watch = {.nextProbe = FIRST_PROBE};
  int status;
  // Waiting for a specific thread is faster. But an exiting thread may not be reported until others are reaped.
  pid_t awaited = thread->mayEnd ? -1 : thread->tid;
  for (;; awaited = -1) {
    const pid_t tid = waitpid(awaited, &status, __WALL);
    if (tid == thread->tid && takeStop(thread, &watch, &status)) return status;
    if (tid == thread->tid) continue;
    if (tid < 0 && errno == EINTR) {
      passOutput();
      if (outsideSignal != 0 && !watch.isProbed)
        probe(thread, &watch);
      else
        checkLoop(thread, &watch);
    } else if (tid < 0 && awaited < 0) {
      failCall("waitpid");
    } else if (tid < 0) {
      continue;
    } else if (tid == thread->process->pid && WIFSTOPPED(status) && status >> 16 == PTRACE_EVENT_EXEC) {
      renameThread(thread);
      return status;
    } else {
      noticeOther(tid, status);
    }
  }
}

static void addChild(Thread *parent, int event) {
  enum { SHARES_PROCESS = 0x10000, CLEARS_TID = 0x200000 };
  unsigned long tid;
  ptrace(PTRACE_GETEVENTMSG, parent->tid, 0, &tid);
  awaitFirstStop((pid_t)tid);
  noticePid((pid_t)tid);
  ARGUMENTS(parent, flags);
  u64 clone3[3] = {0}; // flags, pidfd, address of the thread's ID
  u64 flags = event == PTRACE_EVENT_CLONE ? args.flags : 0, clearTid = args.all.at[CLONE_CHILD_TID_INDEX];
  if (callNumber(parent) == SYS_clone3 && readMemory(parent, args.flags, clone3, sizeof clone3)) {
    flags = clone3[0];
    clearTid = clone3[2];
  }
  const bool isThread = (flags & SHARES_PROCESS) != 0;
  Process *process = isThread ? parent->process : addProcess((pid_t)tid, parent->process->machine, parent->process);
  Thread *child = addThread((pid_t)tid, process);
  child->excludedCpus = parent->excludedCpus;
  if (isThread && (flags & CLEARS_TID) != 0) child->clearTid = clearTid;
  if (event != PTRACE_EVENT_VFORK) return;
  parent->state = ON_VFORK;
  process->vforkParent = parent;
}

static void receiveSignal(Thread *thread, int signal) {
  if ((signal == SIGTRAP || signal == SIGSEGV) && answerInstruction(thread, signal)) return;
  traceProcess(thread->process, "gets signal %d", signal);
  if (signal == SIGSTOP)
    setStopped(thread->process, true);
  else
    thread->signal = signal;
}

static void handleStop(Thread *thread, int status) {
  const int event = status >> 16, signal = WSTOPSIG(status);
  if (event == PTRACE_EVENT_SECCOMP)
    handleCall(thread);
  else if (signal == SYSCALL_STOP)
    endCall(thread);
  else if (event == PTRACE_EVENT_EXEC)
    startProgram(thread);
  else if (event != 0)
    addChild(thread, event);
  else if (signal != END_OF_LOOP)
    receiveSignal(thread, signal);
}

static bool endsThreads(long call) {
  return call == SYS_exit || call == SYS_exit_group || call == SYS_execve || call == SYS_execveat;
}

static void letRun(Thread *thread) {
  inspectTurn();
  void (*begin)(Thread *) = thread->begin;
  thread->begin = NULL;
  if (begin != NULL) begin(thread);
  const bool isFree = isOnController(thread);
  virtualTime->restAt = isFree ? FOREVER : beginTurn(thread);
  virtualTime->controllerReads = isFree ? beginControllerTurn(thread) + NO_READS_LEFT : NODE_IS_RUNNING;
  thread->mayEnd = thread->signal != 0 || endsThreads(callNumber(thread));
  if (ptrace(resumeRequest(thread), thread->tid, 0, thread->signal) != 0 && errno != ESRCH) failCall("resume a process");
  thread->signal = 0;
  if (thread->state == LEAVING) return; // its exit is reported after all other threads have exited
  int status = awaitThread(thread);
  for (;; status = awaitThread(thread)) {
    const Hit hit = noticeBreakpoint(thread, status);
    const bool isInspected = passInspection(thread, status); // removes the breakpoint if it is also its own
    if (hit == NO_HIT && !isInspected) break;
    if (!isInspected) removeBreakpoint(thread);
    if (hit == HOLDING_HIT) return;
    if (ptrace(resumeRequest(thread), thread->tid, 0, 0) != 0 && errno != ESRCH) failCall("resume after a breakpoint");
  }
  if (isFree) endControllerTurn(thread, virtualTime->controllerReads - NO_READS_LEFT);
  if (WIFSTOPPED(status)) {
    handleStop(thread, status);
    inspectStop(thread, status);
    return;
  }
  const bool endsProcess = WIFSIGNALED(status) || callNumber(thread) == SYS_exit_group;
  noticeOther(thread->tid, status);
  if (endsProcess) reapProcess(thread->process);
}

static u64 nextNodeMoment(void) {
  const u64 event = nextEvent(), deadline = nextDeadline(NODES);
  return event < deadline ? event : deadline;
}

static void runDue(void) {
  runEvents();
  wakeDueThreads(NODES);
  virtualTime->nextDueAt = nextNodeMoment();
}

static Thread *chooseNodeThread(Thread *last) {
  Machine *first = NULL;
  int count = 0;
  for (int i = 0; i < threadCount; i++)
    if (canRunOnNode(threads[i]) && count++ == 0) first = threads[i]->process->machine;
  if (count == 0) return NULL;
  if (last != NULL && canRun(last) && !last->yields &&
      drawFrom(&last->process->machine->scheduling) % switchOdds != 0)
    return last;
  if (last != NULL) last->yields = false;
  int chosen = (int)(drawFrom(&first->scheduling) % (u64)count);
  for (int i = 0;; i++)
    if (canRunOnNode(threads[i]) && chosen-- == 0) return threads[i];
}

/** Runs the thread until its next system call that is not part of the current one. */
static void runThread(Thread *thread) {
  running = thread;
  if (thread->looksAgain) lookAgain(thread);
  do {
    pinned = NULL;
    letRun(thread);
  } while (pinned == thread);
  running = NULL;
}

static void passOutsideSignal(Process *first) {
  const int signal = outsideSignal;
  outsideSignal = 0;
  if (!wasSignalledFromOutside) signalledAt = now();
  wasSignalledFromOutside = true;
  kill(first->pid, signal);
  noticeSignal(first, NULL, signal);
}

/** Runs the controller's threads until all are blocked. Returns false if none could run. */
static bool runController(Process *first) {
  Thread *last = NULL;
  Process *listener = takeMomentListener();
  if (listener != NULL) {
    kill(listener->pid, SIGURG);
    noticeSignal(listener, NULL, SIGURG);
  }
  for (;;) {
    if (now() >= stopAt && !wasSignalledFromOutside) outsideSignal = SIGTERM;
    if (outsideSignal != 0) passOutsideSignal(first);
    Thread *next = first->isAlive ? nextControllerThread(last) : NULL;
    if (next == NULL) return last != NULL;
    runThread(last = next);
  }
}

static void exchangeMessages(void) {
  collectMessages(NODES);
  checkDescriptors(NODES);
}

/** No node can run, so the controller does, or time advances to the next event. */
static void idle(Process *first) {
  exchangeMessages();
  if (canAnyNodeRun() || runController(first) || !first->isAlive) return;
  const u64 ofNodes = nextNodeMoment(), ofController = nextControllerMoment();
  const u64 next = ofNodes < ofController ? ofNodes : ofController;
  if (next == FOREVER) fail("deadlock: all processes are blocked, and no timer is pending");
  if (next > now()) passTime(next - now());
  if (ofNodes <= now()) runDue();
}

void seedRun(u64 seed) {
  Stream stream = streamOf(SCHEDULING, 0, 1);
  setSeed(seed);
  switchOdds = 4ull << (2 * (drawFrom(&stream) % 3)); // 4, 16 or 64
}

static bool maySend(long call) {
  return call == SYS_write || call == SYS_writev || call == SYS_sendto || call == SYS_sendmsg;
}

// The controller runs only at points that the nodes alone determine: when they are idle, at each moment (cluster/moments.h), after
// every few of their calls, and once in each millisecond. A timer that wakes it for nothing then leaves no trace.
int runUntilEnd(Process *first) {
  Thread *last = NULL;
  awaitSignals();
  while (first->isAlive) {
    if (virtualTime->nextDueAt <= now()) runDue();
    if (hasNewMoments()) runController(first);
    if (last != NULL && last->state == DEAD) last = NULL;
    forgetDeadThreads();
    Thread *next = chooseNodeThread(last);
    if (next == NULL) {
      idle(first);
      continue;
    }
    const u64 startedAt = now(), callsBefore = callCount;
    const bool sends = maySend(callNumber(next));
    expectMoment(now() + MAX_TURN);
    runThread(last = next);
    chargeCpuTime(next, now() - startedAt);
    if (callCount / CALLS_BETWEEN_MESSAGES != callsBefore / CALLS_BETWEEN_MESSAGES ||
        now() / MILLISECONDS != startedAt / MILLISECONDS || outsideSignal != 0) {
      if (virtualTime->nextDueAt <= now()) runDue(); // a trigger fires before anything else happens
      exchangeMessages();
      runController(first);
    } else if (sends) {
      collectMessages(NODES);
    }
  }
  return first->status;
}
