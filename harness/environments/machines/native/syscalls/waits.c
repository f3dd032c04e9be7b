#include "syscalls/waits.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stddef.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>

#include "cluster/triggers.h"
#include "disk/disk.h"
#include "scheduler/go-runtime.h"
#include "scheduler/scheduler.h"
#include "tracing/tracee.h"

// Go's monitor thread asks for 20 us, tens of thousands of times.
#define MIN_SLEEP MILLISECONDS
#define MIN_SYNC_TIME MILLISECONDS
#define MORE_SYNC_TIME (2 * MILLISECONDS)
#define LOCK_RETRY MILLISECONDS
enum { RUSAGE_SIZE = 144 };

u64 deadlineOf(const Thread *thread, int clockId, bool isAbsolute, u64 timespecAddress) {
  int64_t time[2];
  if (timespecAddress == 0 || !readMemory(thread, timespecAddress, time, sizeof time)) return FOREVER;
  const MachineClock *clock = thread->process->machine->clock;
  const u64 longest = FOREVER / SECONDS / 4;
  const u64 seconds = time[0] < 0 ? 0 : (u64)time[0] > longest ? longest : (u64)time[0];
  const u64 nanoseconds = seconds * SECONDS + (time[0] < 0 ? 0 : (u64)time[1]);
  return isAbsolute ? momentOf(clock, clockId, nanoseconds) : momentAfter(clock, nanoseconds);
}

bool isRepeated(const Thread *thread) {
  const Registers *kept = &thread->kept.call, *call = &thread->call;
  return kept->rip == call->rip && kept->rsp == call->rsp && kept->orig_rax == call->orig_rax && kept->rdi == call->rdi;
}

u64 keptDeadline(Thread *thread, u64 deadline) {
  if (isRepeated(thread)) deadline = thread->kept.deadline;
  thread->kept.call.rip = 0;
  return deadline;
}

static void sleepIsOver(Thread *thread) {
  wake(thread, 0);
}

void callNanosleep(Thread *thread) {
  if (restMonitor(thread)) return;
  const u64 deadline = deadlineOf(thread, CLOCK_MONOTONIC, false, thread->call.rdi), least = now() + MIN_SLEEP;
  park(thread, ASLEEP, deadline < least ? least : deadline, sleepIsOver);
}

void callClockNanosleep(Thread *thread) {
  const Registers *call = &thread->call;
  const u64 deadline = deadlineOf(thread, (int)call->rdi, (call->rsi & TIMER_ABSTIME) != 0, call->rdx);
  park(thread, ASLEEP, deadline, sleepIsOver);
}

void callYield(Thread *thread) {
  thread->yields = true;
  answerCall(thread, 0);
}

/** The files are in memory, so the kernel has nothing to do. */
static void finishSync(Thread *thread) {
  const Registers *call = &thread->call;
  const bool isOfFile = call->orig_rax == SYS_fsync || call->orig_rax == SYS_fdatasync;
  CLOSED_AT_END descriptor = isOfFile ? borrowDescriptor(thread, (int)call->rdi) : -1;
  if (descriptor >= 0 || !isOfFile) noteSync(thread->process->machine, descriptor);
  thread->state = RUNNABLE;
}

void callSync(Thread *thread) {
  noticeEvent(thread->process->machine, SYNCS);
  park(thread, ON_DISK, now() + MIN_SYNC_TIME + draw(&randomState) % MORE_SYNC_TIME, finishSync);
}

/** What is written through memory is never lost, but the name of its file may be. */
static void finishMemorySync(Thread *thread) {
  if ((thread->call.rdx & MS_SYNC) != 0) noteNamesSynced(thread->process->machine->disk);
  thread->state = RUNNABLE;
}

void callMsync(Thread *thread) {
  park(thread, ON_DISK, now() + MIN_SYNC_TIME, finishMemorySync);
}

static void finishWaitForChild(Thread *thread, long result) {
  static const char zeros[RUSAGE_SIZE];
  const Registers *call = &thread->call;
  const bool isWait4 = call->orig_rax == SYS_wait4;
  int pid = (int)result;
  if (result < 0) return;
  if (!isWait4 && call->rdx != 0) readMemory(thread, call->rdx + offsetof(siginfo_t, si_pid), &pid, sizeof pid);
  if (pid != 0) {
    if (isWait4 && call->r10 != 0) writeMemory(thread, call->r10, zeros, sizeof zeros);
    return;
  }
  if (((isWait4 ? call->rdx : call->r10) & WNOHANG) == 0) park(thread, ON_CHILD, FOREVER, NULL);
}

void callWait4(Thread *thread) {
  Registers registers = thread->call;
  registers.rdx |= WNOHANG;
  registers.r10 = 0;
  changeCall(thread, &registers, finishWaitForChild);
}

void callWaitid(Thread *thread) {
  Registers registers = thread->call;
  registers.r10 |= WNOHANG;
  registers.r8 = 0;
  changeCall(thread, &registers, finishWaitForChild);
}

static void finishLock(Thread *thread, long result) {
  if (result == -EAGAIN || result == -EACCES) park(thread, ASLEEP, now() + LOCK_RETRY, wakeToRepeat);
}

void callFlock(Thread *thread) {
  Registers registers = thread->call;
  if ((registers.rsi & LOCK_NB) != 0) return;
  registers.rsi |= LOCK_NB;
  changeCall(thread, &registers, finishLock);
}

void callLockRange(Thread *thread) {
  Registers registers = thread->call;
  registers.rsi = registers.rsi == F_SETLKW ? F_SETLK : F_OFD_SETLK;
  changeCall(thread, &registers, finishLock);
}

void callExit(Thread *thread) {
  const Process *process = thread->process;
  if (thread->tid == process->pid && process->livingThreads > 1) thread->state = LEAVING;
}

void callSetTidAddress(Thread *thread) {
  thread->clearTid = thread->call.rdi;
}
