#include "syscalls/machine-info.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#include "cluster/cpu-time.h"
#include "cluster/vdso.h"
#include "tracing/tracee.h"

static void answerWith(Thread *thread, u64 to, const void *bytes, size_t size) {
  answerCall(thread, writeMemory(thread, to, bytes, size) ? 0 : -EFAULT);
}

void callClockGettime(Thread *thread) {
  ARGUMENTS(thread, clockId, time);
  const int clockId = (int)args.clockId;
  const u64 *cpuTime = cpuClockOf(thread, clockId);
  if (cpuTime == NULL && !isWallClock(clockId) && !isMonotonicClock(clockId)) {
    answerCall(thread, -EINVAL);
    return;
  }
  const u64 shown = cpuTime != NULL ? *cpuTime : readClock(thread->process->machine->clock, clockId);
  const u64 time[2] = {shown / SECONDS, shown % SECONDS};
  answerWith(thread, args.time, time, sizeof time);
}

void callGettimeofday(Thread *thread) {
  ARGUMENTS(thread, time);
  const u64 shown = readClock(thread->process->machine->clock, CLOCK_REALTIME);
  const u64 time[2] = {shown / SECONDS, shown % SECONDS / MICROSECONDS};
  if (args.time == 0)
    answerCall(thread, 0);
  else
    answerWith(thread, args.time, time, sizeof time);
}

void callTime(Thread *thread) {
  ARGUMENTS(thread, time);
  const u64 seconds = readClock(thread->process->machine->clock, CLOCK_REALTIME) / SECONDS;
  if (args.time != 0) writeMemory(thread, args.time, &seconds, sizeof seconds);
  answerCall(thread, (long)seconds);
}

void callTimes(Thread *thread) {
  ARGUMENTS(thread, times);
  const u64 ticks[4] = {thread->process->cpuTime / CLOCK_TICK, 0, thread->process->childrenCpuTime / CLOCK_TICK, 0};
  const bool isWritten = args.times == 0 || writeMemory(thread, args.times, ticks, sizeof ticks);
  answerCall(thread, isWritten ? (long)(now() / CLOCK_TICK) : -EFAULT);
}

void callGetrusage(Thread *thread) {
  ARGUMENTS(thread, who, usage);
  const int who = (int)args.who;
  if (who != RUSAGE_SELF && who != RUSAGE_THREAD && who != RUSAGE_CHILDREN) return; // the kernel reports the error
  const struct rusage usage = usageOf(who == RUSAGE_SELF     ? thread->process->cpuTime
                                      : who == RUSAGE_THREAD ? thread->cpuTime
                                                             : thread->process->childrenCpuTime);
  answerWith(thread, args.usage, &usage, RUSAGE_SIZE);
}

void callGetcpu(Thread *thread) {
  ARGUMENTS(thread, cpu, node);
  static const unsigned zero;
  if (args.cpu != 0) writeMemory(thread, args.cpu, &zero, sizeof zero);
  if (args.node != 0) writeMemory(thread, args.node, &zero, sizeof zero);
  answerCall(thread, 0);
}

void callUname(Thread *thread) {
  ARGUMENTS(thread, names);
  struct utsname names = {.sysname = "Linux", .release = "6.1.0", .version = "#1 SMP", .machine = ARCHITECTURE};
  snprintf(names.nodename, sizeof names.nodename, "%s", thread->process->machine->hostname);
  answerWith(thread, args.names, &names, sizeof names);
}

void callSysinfo(Thread *thread) {
  ARGUMENTS(thread, info);
  struct sysinfo info;
  memset(&info, 0, sizeof info);
  info.uptime = (long)(readClock(thread->process->machine->clock, CLOCK_BOOTTIME) / SECONDS);
  info.totalram = 8000000000;
  info.freeram = 6000000000;
  info.procs = 100;
  info.mem_unit = 1;
  answerWith(thread, args.info, &info, 112);
}
