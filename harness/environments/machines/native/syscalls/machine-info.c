#include "syscalls/machine-info.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#include "syscalls/system-files.h"
#include "tracing/tracee.h"

static void answerWith(Thread *thread, u64 to, const void *bytes, size_t size) {
  answerCall(thread, writeMemory(thread, to, bytes, size) ? 0 : -EFAULT);
}

void callClockGettime(Thread *thread) {
  const u64 shown = readClock(thread->process->machine->clock, (int)thread->call.rdi);
  const u64 time[2] = {shown / SECONDS, shown % SECONDS};
  answerWith(thread, thread->call.rsi, time, sizeof time);
}

void callGettimeofday(Thread *thread) {
  const u64 shown = readClock(thread->process->machine->clock, 0);
  const u64 time[2] = {shown / SECONDS, shown % SECONDS / MICROSECONDS};
  if (thread->call.rdi == 0)
    answerCall(thread, 0);
  else
    answerWith(thread, thread->call.rdi, time, sizeof time);
}

void callTime(Thread *thread) {
  const u64 seconds = readClock(thread->process->machine->clock, 0) / SECONDS;
  if (thread->call.rdi != 0) writeMemory(thread, thread->call.rdi, &seconds, sizeof seconds);
  answerCall(thread, (long)seconds);
}

void callTimes(Thread *thread) {
  static const u64 none[4];
  if (thread->call.rdi != 0) writeMemory(thread, thread->call.rdi, none, sizeof none);
  answerCall(thread, (long)(now() / (10 * MILLISECONDS)));
}

void callGetrusage(Thread *thread) {
  static const struct rusage none;
  answerWith(thread, thread->call.rsi, &none, 144);
}

void callGetcpu(Thread *thread) {
  static const unsigned zero;
  if (thread->call.rdi != 0) writeMemory(thread, thread->call.rdi, &zero, sizeof zero);
  if (thread->call.rsi != 0) writeMemory(thread, thread->call.rsi, &zero, sizeof zero);
  answerCall(thread, 0);
}

void callGetaffinity(Thread *thread) {
  const u64 processors = cpuCount == 64 ? ~0ull : (1ull << cpuCount) - 1;
  answerCall(thread, writeMemory(thread, thread->call.rdx, &processors, sizeof processors) ? 8 : -EFAULT);
}

void callUname(Thread *thread) {
  struct utsname names = {.sysname = "Linux", .release = "6.1.0", .version = "#1 SMP", .machine = "x86_64"};
  snprintf(names.nodename, sizeof names.nodename, "%s", thread->process->machine->name);
  answerWith(thread, thread->call.rdi, &names, sizeof names);
}

void callSysinfo(Thread *thread) {
  struct sysinfo info;
  memset(&info, 0, sizeof info);
  info.uptime = (long)(readClock(thread->process->machine->clock, 7) / SECONDS);
  info.totalram = 8000000000;
  info.freeram = 6000000000;
  info.procs = 100;
  info.mem_unit = 1;
  answerWith(thread, thread->call.rdi, &info, 112);
}
