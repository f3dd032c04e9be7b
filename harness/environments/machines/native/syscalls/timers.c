#include "syscalls/timers.h"

#include <errno.h>
#include <linux/kcmp.h>
#include <poll.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

#include "scheduler/events.h"
#include "support/fail.h"
#include "support/trace.h"
#include "syscalls/signals.h"
#include "tracing/tracee.h"

/** As the kernel has them: for itimers in microseconds, for timerfd in nanoseconds. */
typedef struct {
  u64 everySeconds, everyFraction, seconds, fraction;
} Setting;

static Setting settingOf(u64 at, u64 every, u64 unit) {
  const u64 left = at > now() ? at - now() : 0;
  return (Setting){every / SECONDS, every % SECONDS / unit, left / SECONDS, left % SECONDS / unit};
}

static void ringAlarm(void *subject, u64 generation) {
  Process *process = subject;
  if (!process->isAlive || process->alarm.generation != generation) return;
  trace("%s: alarm of process %d", process->machine->name, process->number);
  process->alarm.at = 0;
  if (process->alarm.every > 0) {
    process->alarm.at = now() + process->alarm.every;
    scheduleEvent(process->alarm.at, ringAlarm, process, generation);
  }
  kill(process->pid, SIGALRM);
  noticeSignal(process, NULL, SIGALRM);
}

static void setAlarm(Process *process, const Setting *setting) {
  const u64 duration = setting->seconds * SECONDS + setting->fraction * MICROSECONDS;
  process->alarm.generation++;
  process->alarm.every = setting->everySeconds * SECONDS + setting->everyFraction * MICROSECONDS;
  process->alarm.at = duration == 0 ? 0 : momentAfter(process->machine->clock, duration);
  if (duration > 0) scheduleEvent(process->alarm.at, ringAlarm, process, process->alarm.generation);
}

void callItimer(Thread *thread) {
  const Registers *call = &thread->call;
  Process *process = thread->process;
  const Setting old = settingOf(process->alarm.at, process->alarm.every, MICROSECONDS);
  Setting setting = {0};
  if (call->orig_rax == SYS_alarm) {
    setting.seconds = (uint32_t)call->rdi;
    setAlarm(process, &setting);
    answerCall(thread, (long)(old.seconds + (old.fraction > 0)));
    return;
  }
  if (call->rdi != ITIMER_REAL)
    fail("%s calls setitimer for processor time, which is not simulated", programName(thread));
  const u64 oldTo = call->orig_rax == SYS_getitimer ? call->rsi : call->rdx;
  if (call->orig_rax == SYS_setitimer) {
    if (call->rsi != 0) readMemory(thread, call->rsi, &setting, sizeof setting);
    setAlarm(process, &setting);
  }
  if (oldTo != 0) writeMemory(thread, oldTo, &old, sizeof old);
  answerCall(thread, 0);
}

/** An `eventfd` that is written when the time has come: it is read, polled and inherited in the same way. */
typedef struct {
  const Process *process;
  int descriptor; // a copy of the program's
  int clockId;
  u64 at, every, generation;
} Timer;
static Timer **timers;
static int timerCount;

static void fire(void *subject, u64 generation) {
  Timer *timer = subject;
  const u64 times = 1;
  if (timer->generation != generation || !timer->process->isAlive) return;
  timer->at = timer->every == 0 ? 0 : now() + timer->every;
  if (timer->every > 0) scheduleEvent(timer->at, fire, timer, generation);
  if (write(timer->descriptor, &times, sizeof times) < 0 && errno != EAGAIN) failCall("timerfd");
}

static void finishCreate(Thread *thread, long result) {
  if (result < 0) return;
  Timer *timer = allocate(sizeof *timer);
  timer->process = thread->process;
  timer->descriptor = borrowDescriptor(thread, (int)result);
  timer->clockId = (int)thread->call.rdi;
  timers = grow(timers, timerCount, sizeof *timers);
  timers[timerCount++] = timer;
}

void callTimerfdCreate(Thread *thread) {
  Registers registers = thread->call;
  registers.orig_rax = SYS_eventfd2; // takes the same flags
  registers.rdi = 0;
  changeCall(thread, &registers, finishCreate);
}

static Timer *timerAt(const Thread *thread, int descriptor) {
  CLOSED_AT_END borrowed = borrowDescriptor(thread, descriptor);
  for (int i = timerCount - 1; i >= 0 && borrowed >= 0; i--)
    if (syscall(SYS_kcmp, getpid(), getpid(), KCMP_FILE, borrowed, timers[i]->descriptor) == 0) return timers[i];
  return NULL;
}

static void setTimer(Timer *timer, const MachineClock *clock, const Setting *setting, bool isAbsolute) {
  const u64 duration = setting->seconds * SECONDS + setting->fraction;
  u64 unread;
  struct pollfd descriptor = {timer->descriptor, POLLIN, 0};
  timer->generation++;
  timer->every = setting->everySeconds * SECONDS + setting->everyFraction;
  timer->at = duration == 0 ? 0 : isAbsolute ? momentOf(clock, timer->clockId, duration) : momentAfter(clock, duration);
  if (duration > 0) scheduleEvent(timer->at, fire, timer, timer->generation);
  if (poll(&descriptor, 1, 0) > 0 && read(timer->descriptor, &unread, sizeof unread) < 0) failCall("timerfd");
}

void callTimerfdTime(Thread *thread) {
  const Registers *call = &thread->call;
  Timer *timer = timerAt(thread, (int)call->rdi);
  Setting setting;
  if (timer == NULL) return; // the kernel says what is wrong
  const Setting old = settingOf(timer->at, timer->every, 1);
  const bool isChange = call->orig_rax == SYS_timerfd_settime;
  const u64 oldTo = isChange ? call->r10 : call->rsi;
  if (isChange && !readMemory(thread, call->rdx, &setting, sizeof setting)) return;
  if (isChange) setTimer(timer, thread->process->machine->clock, &setting, (call->rsi & TFD_TIMER_ABSTIME) != 0);
  if (oldTo != 0) writeMemory(thread, oldTo, &old, sizeof old);
  answerCall(thread, 0);
}
