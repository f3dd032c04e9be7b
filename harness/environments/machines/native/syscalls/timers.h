// Alarms (setitimer, alarm) and descriptors that become readable at a time (timerfd).
#ifndef SYSCALLS_TIMERS_H
#define SYSCALLS_TIMERS_H

#include "scheduler/thread.h"

void callItimer(Thread *thread);
void callTimerfdCreate(Thread *thread);
void callTimerfdTime(Thread *thread);

#endif
