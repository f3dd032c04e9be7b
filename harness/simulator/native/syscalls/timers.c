#include "syscalls/timers.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/kcmp.h>
#include <poll.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include "blocking/signals.h"
#include "cluster/cpu-time.h"
#include "cluster/events.h"
#include "cluster/trace.h"
#include "cluster/vdso.h"
#include "support/fail.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "tracing/tracee.h"

typedef enum { DELETED, ALARM, DESCRIPTOR, POSIX } TimerKind;

/** The start of the kernel's `struct sigevent`. */
typedef struct {
  u64 value;
  int signal, how, tid;
} Notification;

typedef struct {
  TimerKind kind;
  Process *process;
  int id; // of a POSIX timer, or ITIMER_…; for a timer descriptor, the simulator's copy of the `eventfd` that stands in for it
  int clockId;
  const u64 *cpuTime; // its clock, if that counts CPU time
  Notification notification;
  int overruns;
  int expiryClockId;    // relative timers ignore changes of the wall clock
  u64 expiry, interval; // expiry 0: disarmed
  u64 generation;       // events of earlier generations are stale
  int descriptor;       // the number that a timer descriptor has in `process`
} Timer;

static PER_RUN Timer **timers;
static PER_RUN int timerCount;

static Timer *addTimer(Timer settings) {
  Timer *timer = allocate(sizeof *timer);
  *timer = settings;
  timers = grow(timers, timerCount, sizeof *timers);
  return timers[timerCount++] = timer;
}

static Timer *findTimer(const Process *process, TimerKind kind, int id) {
  for (int i = timerCount - 1; i >= 0; i--)
    if (timers[i]->process == process && timers[i]->kind == kind && timers[i]->id == id) return timers[i];
  return NULL;
}

/** Whether a living process has the timer. A timer descriptor passes to one that has inherited it. */
static bool findOwner(Timer *timer) {
  for (int i = 0; i < processCount && timer->kind == DESCRIPTOR && !timer->process->isAlive; i++) {
    Process *heir = processes[i];
    if (!heir->isAlive || heir->machine != timer->process->machine) continue;
    if (syscall(SYS_kcmp, getpid(), heir->pid, KCMP_FILE, timer->id, timer->descriptor) == 0) timer->process = heir;
  }
  return timer->process->isAlive;
}

static u64 readTimerClock(const Timer *timer) {
  return timer->cpuTime != NULL ? *timer->cpuTime : readClock(timer->process->machine->clock, timer->expiryClockId);
}

static u64 remainingTime(const Timer *timer) {
  const u64 reading = readTimerClock(timer);
  return timer->expiry > reading ? timer->expiry - reading : 0;
}

static void expire(void *subject, u64 generation);

static void scheduleTimer(Timer *timer) {
  timer->generation++;
  if (timer->expiry == 0) return;
  // A timer on CPU time is checked again at the first tick at which it can have expired.
  const u64 at = timer->cpuTime != NULL ? now() + (remainingTime(timer) / CLOCK_TICK + 1) * CLOCK_TICK
                                        : momentOf(timer->process->machine->clock, timer->expiryClockId, timer->expiry);
  scheduleEvent(at, expire, timer, timer->generation);
}

static void sendTimerSignal(Timer *timer, u64 expirations) {
  const Notification *notification = &timer->notification;
  const pid_t pid = timer->process->pid;
  Thread *receiver = threadOf(notification->how == SIGEV_THREAD_ID ? notification->tid : pid);
  if (notification->how == SIGEV_NONE || receiver == NULL) return;
  // A timer queues one signal at a time.
  if ((pendingSignals(receiver) >> (notification->signal - 1) & 1) != 0) {
    timer->overruns += (int)expirations;
    return;
  }
  siginfo_t info = {.si_signo = notification->signal, .si_code = SI_TIMER};
  info.si_timerid = timer->id;
  info.si_overrun = timer->overruns = (int)expirations - 1;
  info.si_value.sival_ptr = (void *)notification->value;
  if (notification->how == SIGEV_THREAD_ID)
    syscall(SYS_rt_tgsigqueueinfo, pid, receiver->tid, info.si_signo, &info);
  else
    syscall(SYS_rt_sigqueueinfo, pid, info.si_signo, &info);
  noticeSignal(timer->process, notification->how == SIGEV_THREAD_ID ? receiver : NULL, info.si_signo);
}

static void expire(void *subject, u64 generation) {
  Timer *timer = subject;
  if (timer->generation != generation || timer->kind == DELETED || !findOwner(timer)) return;
  Process *process = timer->process;
  if (timer->cpuTime != NULL && remainingTime(timer) > 0) {
    scheduleTimer(timer);
    return;
  }
  const u64 reading = readTimerClock(timer), late = reading > timer->expiry ? reading - timer->expiry : 0;
  const u64 expirations = timer->interval == 0 ? 1 : 1 + late / timer->interval;
  timer->expiry = timer->interval == 0 ? 0 : timer->expiry + expirations * timer->interval;
  scheduleTimer(timer);
  if (timer->kind == DESCRIPTOR) {
    if (write(timer->id, &expirations, sizeof expirations) < 0 && errno != EAGAIN) failCall("timerfd");
    return;
  }
  traceProcess(process, "has an expired timer");
  if (timer->kind == POSIX) {
    sendTimerSignal(timer, expirations);
    return;
  }
  kill(process->pid, timer->notification.signal);
  noticeSignal(process, NULL, timer->notification.signal);
}

static void setTimer(Timer *timer, u64 time, u64 interval, bool isAbsolute) {
  timer->expiryClockId = isAbsolute ? timer->clockId : CLOCK_MONOTONIC;
  timer->expiry = time == 0 || isAbsolute ? time : readTimerClock(timer) + time;
  timer->interval = interval;
  scheduleTimer(timer);
}

void rescheduleTimers(const Machine *machine) {
  for (int i = 0; i < timerCount; i++)
    if (timers[i]->process->machine == machine && findOwner(timers[i])) scheduleTimer(timers[i]);
}

/** NULL: `which` is invalid. */
static Timer *alarmOf(Process *process, int which) {
  static const int signals[] = {[ITIMER_REAL] = SIGALRM, [ITIMER_VIRTUAL] = SIGVTALRM, [ITIMER_PROF] = SIGPROF};
  if (which < ITIMER_REAL || which > ITIMER_PROF) return NULL;
  Timer *alarm = findTimer(process, ALARM, which);
  if (alarm != NULL) return alarm;
  const u64 *cpuTime = which == ITIMER_REAL ? NULL : &process->cpuTime;
  return addTimer((Timer){ALARM, process, which, .cpuTime = cpuTime, .notification.signal = signals[which]});
}

void callAlarm(Thread *thread) {
  ARGUMENTS(thread, seconds);
  Timer *alarm = alarmOf(thread->process, ITIMER_REAL);
  answerCall(thread, (long)((remainingTime(alarm) + SECONDS - 1) / SECONDS));
  setTimer(alarm, (uint32_t)args.seconds * SECONDS, 0, false);
}

static bool isValidTimeval(struct timeval time) {
  return time.tv_sec >= 0 && (u64)time.tv_usec < SECONDS / MICROSECONDS;
}

static u64 durationOf(struct timeval time) {
  return nanosecondsOf((struct timespec){time.tv_sec, time.tv_usec * (long)MICROSECONDS});
}

/** Answers `getitimer` or `setitimer` with the current setting. */
static void reportAlarm(Thread *thread, const Timer *alarm, u64 to) {
  const u64 left = remainingTime(alarm); // 0 would mean that it is disarmed
  const struct itimerval setting = {timevalOf(alarm->interval),
                                    timevalOf(alarm->expiry != 0 && left < MICROSECONDS ? MICROSECONDS : left)};
  answerCall(thread, to == 0 || writeMemory(thread, to, &setting, sizeof setting) ? 0 : -EFAULT);
}

// The kernel reports invalid arguments of these two.

void callGetitimer(Thread *thread) {
  ARGUMENTS(thread, which, current);
  const Timer *alarm = alarmOf(thread->process, (int)args.which);
  if (alarm != NULL && args.current != 0) reportAlarm(thread, alarm, args.current);
}

void callSetitimer(Thread *thread) {
  ARGUMENTS(thread, which, setting, previous);
  Timer *alarm = alarmOf(thread->process, (int)args.which);
  struct itimerval setting = {0};
  if (alarm == NULL || (args.setting != 0 && !readMemory(thread, args.setting, &setting, sizeof setting))) return;
  if (!isValidTimeval(setting.it_value) || !isValidTimeval(setting.it_interval)) return;
  reportAlarm(thread, alarm, args.previous);
  setTimer(alarm, durationOf(setting.it_value), durationOf(setting.it_interval), false);
}

static void finishTimerfdCreate(Thread *thread, long result) {
  ARGUMENTS(thread, clockId);
  if (result < 0) return;
  const int copy = borrowDescriptor(thread, (int)result);
  addTimer((Timer){DESCRIPTOR, thread->process, copy, (int)args.clockId, .descriptor = (int)result});
}

// An `eventfd` is read, polled and inherited in the same way, and takes the same flags.
void callTimerfdCreate(Thread *thread) {
  ARGUMENTS(thread, clockId, flags);
  const int clockId = (int)args.clockId;
  if ((!isWallClock(clockId) && !isMonotonicClock(clockId)) || ((int)args.flags & ~(O_CLOEXEC | O_NONBLOCK)) != 0)
    answerCall(thread, -EINVAL);
  else
    changeCall(thread, SYS_eventfd2, (Arguments){{0, args.flags}}, finishTimerfdCreate);
}

void callTimerCreate(Thread *thread) {
  ARGUMENTS(thread, clockId, notification, idAddress);
  Timer timer = {.kind = POSIX, .process = thread->process, .clockId = (int)args.clockId};
  timer.cpuTime = cpuClockOf(thread, timer.clockId);
  if (timer.cpuTime == NULL && !isWallClock(timer.clockId) && !isMonotonicClock(timer.clockId)) {
    answerCall(thread, -EINVAL);
    return;
  }
  for (int i = 0; i < timerCount; i++) timer.id += timers[i]->process == thread->process;
  timer.notification = (Notification){.value = (u64)timer.id, .signal = SIGALRM, .how = SIGEV_SIGNAL};
  const Notification *notification = &timer.notification;
  if ((args.notification != 0 && !readMemory(thread, args.notification, &timer.notification, sizeof *notification)) ||
      !writeMemory(thread, args.idAddress, &timer.id, sizeof timer.id)) {
    answerCall(thread, -EFAULT);
    return;
  }
  const bool isValid = notification->how == SIGEV_NONE || (notification->signal > 0 && notification->signal <= 64);
  if (isValid) addTimer(timer);
  answerCall(thread, isValid ? 0 : -EINVAL);
}

/** The timer that the first argument names. NULL: there is none, and the kernel reports the error. */
static Timer *timerOfCall(const Thread *thread) {
  ARGUMENTS(thread, id);
  if (callNumber(thread) != SYS_timerfd_settime && callNumber(thread) != SYS_timerfd_gettime)
    return findTimer(thread->process, POSIX, (int)args.id);
  CLOSED_AT_END borrowed = borrowDescriptor(thread, (int)args.id);
  for (int i = timerCount - 1; i >= 0 && borrowed >= 0; i--) {
    if (timers[i]->kind != DESCRIPTOR) continue;
    if (syscall(SYS_kcmp, getpid(), getpid(), KCMP_FILE, borrowed, timers[i]->id) == 0) return timers[i];
  }
  return NULL;
}

static void reportTimer(Thread *thread, const Timer *timer, u64 to) {
  const struct itimerspec setting = {timespecOf(timer->interval), timespecOf(remainingTime(timer))};
  if (to != 0) writeMemory(thread, to, &setting, sizeof setting);
  answerCall(thread, 0);
}

void callTimerSettime(Thread *thread) {
  ARGUMENTS(thread, id, flags, setting, previous);
  Timer *timer = timerOfCall(thread);
  struct itimerspec setting;
  if (timer == NULL || !readMemory(thread, args.setting, &setting, sizeof setting)) return;
  if (!isValidTime(setting.it_value) || !isValidTime(setting.it_interval)) {
    answerCall(thread, -EINVAL);
    return;
  }
  reportTimer(thread, timer, args.previous);
  const bool isAbsolute = (args.flags & TIMER_ABSTIME) != 0;
  setTimer(timer, nanosecondsOf(setting.it_value), nanosecondsOf(setting.it_interval), isAbsolute);
  if (timer->kind != DESCRIPTOR) return;
  timer->process = thread->process;
  timer->descriptor = (int)args.id;
  u64 unread;
  struct pollfd descriptor = {timer->id, POLLIN, 0};
  if (poll(&descriptor, 1, 0) > 0 && read(timer->id, &unread, sizeof unread) < 0) failCall("timerfd");
}

void callTimerGettime(Thread *thread) {
  ARGUMENTS(thread, id, current);
  const Timer *timer = timerOfCall(thread);
  if (timer != NULL) reportTimer(thread, timer, args.current);
}

void callTimerGetoverrun(Thread *thread) {
  const Timer *timer = timerOfCall(thread);
  if (timer != NULL) answerCall(thread, timer->overruns);
}

void callTimerDelete(Thread *thread) {
  Timer *timer = timerOfCall(thread);
  if (timer == NULL) return;
  timer->kind = DELETED;
  answerCall(thread, 0);
}

void deletePosixTimers(const Process *process) {
  for (int i = 0; i < timerCount; i++)
    if (timers[i]->process == process && timers[i]->kind == POSIX) timers[i]->kind = DELETED;
}
