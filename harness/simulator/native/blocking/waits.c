#include "blocking/waits.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stddef.h>
#include <sys/file.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>

#include "blocking/go-runtime.h"
#include "blocking/parking.h"
#include "cluster/cpu-time.h"
#include "cluster/vdso.h"
#include "tracing/tracee.h"
#include "tracing/unsupported.h"

// Go's monitor thread asks for 20 us, tens of thousands of times.
#define MIN_SLEEP MILLISECONDS
#define LOCK_RETRY MILLISECONDS

u64 readTimespec(const Thread *thread, u64 address) {
  struct timespec time;
  if (address == 0 || !readMemory(thread, address, &time, sizeof time)) return FOREVER;
  return nanosecondsOf(time);
}

bool refuseInvalidTime(Thread *thread, u64 address) {
  struct timespec time = {0, 0};
  const int error = address != 0 && !readMemory(thread, address, &time, sizeof time) ? EFAULT : isValidTime(time) ? 0 : EINVAL;
  if (error != 0) answerCall(thread, -error);
  return error != 0;
}

u64 deadlineAfter(const Thread *thread, u64 timespecAddress) {
  const u64 duration = readTimespec(thread, timespecAddress);
  return duration == FOREVER ? FOREVER : momentAfter(thread->process->machine->clock, duration);
}

u64 deadlineAt(Thread *thread, int clockId, u64 timespecAddress) {
  const u64 reading = readTimespec(thread, timespecAddress);
  if (reading == FOREVER) return FOREVER;
  if (isWallClock(clockId)) thread->wallDeadline = reading;
  return momentOf(thread->process->machine->clock, clockId, reading);
}

u64 keptDeadline(const Thread *thread, u64 deadline) {
  return thread->isRepeat && thread->wallDeadline == 0 ? thread->kept.deadline : deadline;
}

void rescheduleWaits(const Machine *machine, const MachineClock *before) {
  const bool hasNewRate = before->monotonic.rate != machine->clock->monotonic.rate;
  for (int i = 0; i < threadCount; i++) {
    Thread *thread = threads[i];
    const bool hasTimeout = thread->state != RUNNABLE && thread->state != ON_DISK && thread->deadline < FOREVER / 2;
    if (thread->process->machine != machine || !hasTimeout) continue;
    if (thread->wallDeadline != 0 && thread->deadline > now())
      thread->deadline = momentOf(machine->clock, CLOCK_REALTIME, thread->wallDeadline);
    else if (hasNewRate && thread->deadline > now())
      thread->deadline = momentOf(machine->clock, CLOCK_MONOTONIC, DIAL_AT(before->monotonic, thread->deadline));
    expectDeadline(thread, thread->deadline);
  }
}

static void sleepIsOver(Thread *thread) {
  wake(thread, 0);
}

void callNanosleep(Thread *thread) {
  ARGUMENTS(thread, duration);
  if (restMonitor(thread) || args.duration == 0 || refuseInvalidTime(thread, args.duration)) return;
  const u64 deadline = deadlineAfter(thread, args.duration), earliest = now() + MIN_SLEEP;
  park(thread, ASLEEP, deadline < earliest ? earliest : deadline, sleepIsOver);
}

void callClockNanosleep(Thread *thread) {
  ARGUMENTS(thread, clockId, flags, time);
  const bool isAbsolute = (args.flags & TIMER_ABSTIME) != 0;
  const int clockId = (int)args.clockId;
  if (args.time == 0 || refuseInvalidTime(thread, args.time)) return;
  if (isCpuClock(clockId)) {
    refuseUnsupported(thread, "clock_nanosleep on a CPU clock", EINVAL);
    return;
  }
  if (!isWallClock(clockId) && !isMonotonicClock(clockId)) return; // the kernel reports the error
  const u64 deadline = isAbsolute ? deadlineAt(thread, clockId, args.time) : deadlineAfter(thread, args.time);
  park(thread, ASLEEP, deadline, sleepIsOver);
}

void callYield(Thread *thread) {
  thread->yields = true;
  answerCall(thread, 0);
}

static void reportUsage(Thread *thread, pid_t child, u64 to) {
  const struct rusage usage = usageOf(collectCpuTime(thread->process, child));
  if (to != 0) writeMemory(thread, to, &usage, RUSAGE_SIZE);
}

static void finishWait4(Thread *thread, long result) {
  ARGUMENTS(thread, pid, status, options, usage);
  if (result > 0) reportUsage(thread, (pid_t)result, args.usage);
  if (result == 0 && (args.options & WNOHANG) == 0) park(thread, ON_CHILD, FOREVER, NULL);
}

void callWait4(Thread *thread) {
  ARGUMENTS(thread, pid, status, options, usage);
  args.options |= WNOHANG;
  args.usage = 0;
  changeCall(thread, SYS_wait4, args.all, finishWait4);
}

static void finishWaitid(Thread *thread, long result) {
  ARGUMENTS(thread, idType, id, info, options, usage);
  int pid = 0;
  if (result < 0) return;
  if (args.info != 0) readMemory(thread, args.info + offsetof(siginfo_t, si_pid), &pid, sizeof pid);
  if (pid != 0 && (args.options & WNOWAIT) == 0) reportUsage(thread, pid, args.usage);
  if (pid == 0 && (args.options & WNOHANG) == 0) park(thread, ON_CHILD, FOREVER, NULL);
}

void callWaitid(Thread *thread) {
  ARGUMENTS(thread, idType, id, info, options, usage);
  args.options |= WNOHANG;
  args.usage = 0;
  changeCall(thread, SYS_waitid, args.all, finishWaitid);
}

static void finishLock(Thread *thread, long result) {
  if (result == -EAGAIN || result == -EACCES) park(thread, ASLEEP, now() + LOCK_RETRY, wakeToRepeat);
}

void callFlock(Thread *thread) {
  ARGUMENTS(thread, descriptor, operation);
  if ((args.operation & LOCK_NB) != 0) return;
  args.operation |= LOCK_NB;
  changeCall(thread, SYS_flock, args.all, finishLock);
}

void callLockRange(Thread *thread) {
  ARGUMENTS(thread, descriptor, command);
  args.command = (int)args.command == F_SETLKW ? F_SETLK : F_OFD_SETLK;
  changeCall(thread, SYS_fcntl, args.all, finishLock);
}

void callExit(Thread *thread) {
  const Process *process = thread->process;
  if (thread->tid == process->pid && process->livingThreads > 1) thread->state = LEAVING;
}

void callSetTidAddress(Thread *thread) {
  ARGUMENTS(thread, address);
  thread->clearTid = args.address;
}
