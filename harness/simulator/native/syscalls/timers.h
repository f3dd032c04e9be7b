// Timers: alarms (`setitimer`, `alarm`), timer descriptors (`timerfd`) and POSIX timers (`timer_create`).
#ifndef SYSCALLS_TIMERS_H
#define SYSCALLS_TIMERS_H

#include "cluster/thread.h"

void callAlarm(Thread *thread);
void callSetitimer(Thread *thread);
void callGetitimer(Thread *thread);
void callTimerfdCreate(Thread *thread);
void callTimerCreate(Thread *thread);
/** `timerfd_settime` and `timer_settime`. */
void callTimerSettime(Thread *thread);
/** `timerfd_gettime` and `timer_gettime`. */
void callTimerGettime(Thread *thread);
void callTimerGetoverrun(Thread *thread);
void callTimerDelete(Thread *thread);

/** Called on `exec`, which POSIX timers do not survive. */
void deletePosixTimers(const Process *process);
/** After the machine's clocks have changed. */
void rescheduleTimers(const Machine *machine);

#endif
