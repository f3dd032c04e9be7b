#include "blocking/signals.h"

#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "blocking/exits.h"
#include "blocking/parking.h"
#include "blocking/pauses.h"
#include "blocking/poll.h"
#include "blocking/waits.h"
#include "support/posix.h"
#include "tracing/tracee.h"

#define KERNEL_SA_RESTART 0x10000000ull
#define NO_MASK 0

static u64 bitOf(int signal) {
  return 1ull << (signal - 1);
}

static bool isIgnored(const Process *process, int signal) {
  const bool byDefault = signal == SIGCHLD || signal == SIGURG || signal == SIGWINCH || signal == SIGCONT;
  return (process->ignored & bitOf(signal)) != 0 || (byDefault && (process->handled & bitOf(signal)) == 0);
}

static bool canRestart(long call) {
  switch (call) {
    case SYS_read:
    case SYS_readv:
    case SYS_recvfrom:
    case SYS_recvmsg:
    case SYS_accept:
    case SYS_accept4:
    case SYS_write:
    case SYS_writev:
    case SYS_sendto:
    case SYS_sendmsg:
    case SYS_sendfile:
    case SYS_recvmmsg:
    case SYS_connect:
    case SYS_futex:
    case SYS_wait4:
    case SYS_waitid:
    case SYS_flock:
    case SYS_fcntl: return true;
    default: return false;
  }
}

static u64 blockedSignals(const Thread *thread) {
  u64 mask = 0;
  if (thread->state == ON_SIGNAL && callNumber(thread) == SYS_rt_sigsuspend) return thread->awaitedSignals;
  ptrace(PTRACE_GETSIGMASK, thread->tid, sizeof mask, &mask);
  return mask;
}

/** An interrupted sleep reports its remaining time. */
static void writeRemainingSleep(const Thread *thread) {
  const Arguments arguments = argumentsOf(thread);
  const bool isNanosleep = callNumber(thread) == SYS_nanosleep; // or else `clock_nanosleep`
  const bool isRelative = isNanosleep || (arguments.at[1] & TIMER_ABSTIME) == 0;
  const u64 to = arguments.at[isNanosleep ? 1 : 3];
  const u64 left = thread->deadline > now() ? thread->deadline - now() : 0;
  const u64 time[2] = {left / SECONDS, left % SECONDS};
  if (isRelative && to != 0) writeMemory(thread, to, time, sizeof time);
}

static void interrupt(Thread *thread, int signal) {
  const long call = callNumber(thread);
  if (thread->state == ON_SIGNAL || thread->hasOwnMask) { // the kernel does the call now, and finds the signal
    returnBorrowed(thread);
    thread->state = RUNNABLE;
    return;
  }
  if (thread->written > 0) {
    wake(thread, (long)thread->written);
    return;
  }
  if ((thread->process->restarting & bitOf(signal)) != 0 && canRestart(call)) {
    wakeToRepeat(thread);
    return;
  }
  if (thread->state == ASLEEP && (call == SYS_nanosleep || call == SYS_clock_nanosleep)) writeRemainingSleep(thread);
  wake(thread, -EINTR);
}

static void finishSigtimedwait(Thread *thread) {
  static const u64 noTime[2] = {0, 0};
  ARGUMENTS(thread, signals, info, timeout);
  args.timeout = scratchMemory(thread, noTime, sizeof noTime);
  changeCall(thread, SYS_rt_sigtimedwait, args.all, NULL);
  thread->state = RUNNABLE;
}

/** Returns true if this thread takes the signal. */
static bool offerSignal(Thread *thread, int signal) {
  if (thread->state == ON_SIGNAL && callNumber(thread) == SYS_rt_sigtimedwait &&
      (thread->awaitedSignals & bitOf(signal)) != 0) {
    finishSigtimedwait(thread);
    return true;
  }
  const u64 blocked = thread->hasOwnMask ? thread->awaitedSignals : blockedSignals(thread);
  if ((blocked & bitOf(signal)) != 0) {
    // A signalfd may be ready now, but only the process itself can see that.
    if (thread->process->usesSignalfd && thread->state == ON_DESCRIPTORS) wakeToRepeat(thread);
    return false;
  }
  if (isIgnored(thread->process, signal)) return false;
  interrupt(thread, signal);
  return true;
}

void noticeSignal(Process *process, Thread *only, int signal) {
  if (!process->isAlive || signal <= 0 || signal > 64) return;
  for (int i = 0; i < threadCount; i++) {
    Thread *thread = threads[i];
    if (thread->process != process || (only != NULL && thread != only)) continue;
    if (thread->state == RUNNABLE || thread->state == ON_DISK || thread->state >= ON_VFORK) continue;
    if (offerSignal(thread, signal)) return;
  }
}

u64 pendingSignals(const Thread *thread) {
  char path[64], text[4096];
  u64 pending = 0;
  snprintf(path, sizeof path, "/proc/%d/status", thread->tid);
  if (readFile(path, text, sizeof text) < 0) return 0;
  const char *names[] = {"SigPnd:", "ShdPnd:"}; // of the thread, of the process
  for (int i = 0; i < 2; i++) {
    const char *line = strstr(text, names[i]);
    if (line != NULL) pending |= strtoull(line + strlen(names[i]), NULL, 16);
  }
  return pending;
}

bool isInterruptedWith(Thread *thread, u64 maskAddress) {
  thread->hasOwnMask = maskAddress != NO_MASK && readMemory(thread, maskAddress, &thread->awaitedSignals, 8);
  return thread->hasOwnMask && (pendingSignals(thread) & ~thread->awaitedSignals) != 0;
}

void callSigaction(Thread *thread) {
  ARGUMENTS(thread, signal, action);
  struct {
    u64 handler, flags;
  } action;
  const u64 signal = args.signal;
  if (args.action == 0 || signal == 0 || signal > 64 || !readMemory(thread, args.action, &action, 16)) return;
  Process *process = thread->process;
  const u64 bit = bitOf((int)signal);
  const bool isHandled = action.handler != (u64)SIG_DFL && action.handler != (u64)SIG_IGN;
  process->ignored = action.handler == (u64)SIG_IGN ? process->ignored | bit : process->ignored & ~bit;
  process->handled = isHandled ? process->handled | bit : process->handled & ~bit;
  process->restarting =
      (action.flags & KERNEL_SA_RESTART) != 0 ? process->restarting | bit : process->restarting & ~bit;
}

void callSigsuspend(Thread *thread) {
  ARGUMENTS(thread, mask);
  thread->awaitedSignals = 0;
  readMemory(thread, args.mask, &thread->awaitedSignals, 8);
  if ((pendingSignals(thread) & ~thread->awaitedSignals) == 0) park(thread, ON_SIGNAL, FOREVER, NULL);
}

void callPause(Thread *thread) {
  park(thread, ASLEEP, FOREVER, NULL);
}

static void noSignalCame(Thread *thread) {
  wake(thread, -EAGAIN);
}

void callSigtimedwait(Thread *thread) {
  ARGUMENTS(thread, signals, info, timeout);
  if (!readMemory(thread, args.signals, &thread->awaitedSignals, 8) || refuseInvalidTime(thread, args.timeout)) return;
  if ((pendingSignals(thread) & thread->awaitedSignals) != 0) return;
  const u64 deadline = deadlineAfter(thread, args.timeout);
  if (deadline <= now())
    answerCall(thread, -EAGAIN);
  else
    park(thread, ON_SIGNAL, deadline, noSignalCame);
}

void callSignalfd(Thread *thread) {
  thread->process->usesSignalfd = true;
}

static bool isMeant(const Thread *sender, const Process *process, pid_t target) {
  if (!process->isAlive || !canSee(sender->process, process)) return false;
  if (target == -1) return process->number != 0;
  return target > 0 ? process->pid == target : getpgid(process->pid) == -target;
}

/** SIGKILL, SIGSTOP and SIGCONT have happened when the call returns. False: the rest is left to the kernel. */
static bool signalAtOnce(Thread *thread, pid_t target, int signal) {
  bool isFound = false, isSender = false;
  if (signal != SIGKILL && signal != SIGSTOP && signal != SIGCONT) return false;
  for (int i = 0; i < processCount; i++) {
    Process *process = processes[i];
    if (!isMeant(thread, process, target)) continue;
    isFound = true;
    if (process == thread->process)
      isSender = true;
    else if (signal == SIGKILL)
      killProcess(process);
    else
      setStopped(process, signal == SIGSTOP);
  }
  if (signal == SIGCONT) expectMoment(now()); // timers may have expired meanwhile
  if (!isFound || isSender) return false;
  answerCall(thread, 0);
  return true;
}

/** The PID that a pidfd refers to; INT_MAX, which no process has, if that has exited. */
static pid_t pidOfDescriptor(const Thread *thread, int descriptor) {
  char path[64], text[512];
  snprintf(path, sizeof path, "/proc/%d/fdinfo/%d", thread->tid, descriptor);
  const char *line = readFile(path, text, sizeof text) < 0 ? NULL : strstr(text, "\nPid:");
  const pid_t pid = line == NULL ? 0 : atoi(line + strlen("\nPid:"));
  return pid > 0 ? pid : INT_MAX;
}

/** As the first argument of `kill`, but never 0. */
static pid_t targetOfKill(const Thread *thread) {
  ARGUMENTS(thread, target);
  if (callNumber(thread) == SYS_pidfd_send_signal) return pidOfDescriptor(thread, (int)args.target);
  return (pid_t)args.target == 0 ? -getpgid(thread->process->pid) : (pid_t)args.target;
}

static void finishKill(Thread *thread, long result) {
  ARGUMENTS(thread, target, signal);
  if (result != 0) return;
  const pid_t target = targetOfKill(thread);
  for (int i = 0; i < processCount; i++)
    if (isMeant(thread, processes[i], target)) noticeSignal(processes[i], NULL, (int)args.signal);
}

/**
 * All machines share one PID namespace, so the kernel would let a container signal any of them. Returns false if the
 * target is the container's own.
 */
static bool confineKill(Thread *thread, pid_t target, int signal) {
  if (target == -1) {
    for (int i = 0; i < processCount; i++) {
      Process *process = processes[i];
      if (process == thread->process || !isMeant(thread, process, target)) continue;
      if (!signalAtOnce(thread, process->pid, signal) && kill(process->pid, signal) == 0) noticeSignal(process, NULL, signal);
    }
    answerCall(thread, 0);
    return true;
  }
  const Thread *named = threadOf(target);
  bool isForeign = target == getpid() || (named != NULL && !canSee(thread->process, named->process));
  for (int i = 0; i < processCount && target < 0; i++)
    isForeign |= processes[i]->isAlive && !canSee(thread->process, processes[i]) && getpgid(processes[i]->pid) == -target;
  if (isForeign) answerCall(thread, -ESRCH);
  return isForeign;
}

void callKill(Thread *thread) {
  ARGUMENTS(thread, target, signal);
  const int signal = (int)args.signal;
  if (thread->process->container != NULL && confineKill(thread, targetOfKill(thread), signal)) return;
  if (signalAtOnce(thread, targetOfKill(thread), signal)) return;
  if (signal != 0) finishCall(thread, finishKill);
}

static void finishThreadKill(Thread *thread, long result) {
  const Arguments arguments = argumentsOf(thread);
  const int tidIndex = callNumber(thread) == SYS_tkill ? 0 : 1; // the signal follows it
  Thread *target = threadOf((pid_t)arguments.at[tidIndex]);
  if (result == 0 && target != NULL) noticeSignal(target->process, target, (int)arguments.at[tidIndex + 1]);
}

void callThreadKill(Thread *thread) {
  const pid_t tid = (pid_t)argumentsOf(thread).at[callNumber(thread) == SYS_tkill ? 0 : 1];
  if (thread->process->container != NULL && tid > 0 && confineKill(thread, tid, 0)) return;
  finishCall(thread, finishThreadKill);
}

void callPrctl(Thread *thread) {
  ARGUMENTS(thread, option, value);
  if (args.option == PR_SET_CHILD_SUBREAPER) thread->process->isSubreaper = args.value != 0;
  if (args.option == PR_SET_PDEATHSIG) thread->process->parentDeathSignal = (int)args.value;
}
