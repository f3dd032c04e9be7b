// Calls that query the time or the machine. They are emulated without the kernel.
#ifndef SYSCALLS_MACHINE_INFO_H
#define SYSCALLS_MACHINE_INFO_H

#include "cluster/thread.h"

void callClockGettime(Thread *thread);
void callGettimeofday(Thread *thread);
void callTime(Thread *thread);
void callTimes(Thread *thread);
void callGetrusage(Thread *thread);
void callGetcpu(Thread *thread);
void callUname(Thread *thread);
void callSysinfo(Thread *thread);

#endif
