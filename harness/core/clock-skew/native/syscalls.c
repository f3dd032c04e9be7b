#include "syscalls.h"

#include <errno.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

// From the kernel's headers, which musl does not include.
enum { FUTEX_LOCK_PI = 6, FUTEX_WAIT_BITSET = 9, FUTEX_WAIT_REQUEUE_PI = 11, FUTEX_LOCK_PI2 = 13 };
enum { FUTEX_COMMAND_MASK = 127, FUTEX_CLOCK_REALTIME = 256 };
enum { BPF_LOAD = 0x20, BPF_AND = 0x54, BPF_IF_EQUAL = 0x15, BPF_IF_ANY_BIT = 0x45, BPF_RETURN = 0x06 };
enum { SECCOMP_MODE_FILTER = 2, SECCOMP_RET_TRACE = 0x7ff00000, SECCOMP_RET_ALLOW = 0x7fff0000 };
#define AUDIT_ARCH_X86_64 0xc000003e

typedef struct {
  uint16_t code;
  uint8_t skipIfTrue, skipIfFalse;
  uint32_t operand;
} BpfInstruction;

#define LOAD_NUMBER {BPF_LOAD, 0, 0, 0}
#define LOAD_ARCH {BPF_LOAD, 0, 0, 4}
#define LOAD_LOW(argument) {BPF_LOAD, 0, 0, 16 + 8 * (argument)}
#define LOAD_HIGH(argument) {BPF_LOAD, 0, 0, 20 + 8 * (argument)}
#define TRACE {BPF_RETURN, 0, 0, SECCOMP_RET_TRACE}
#define ALLOW {BPF_RETURN, 0, 0, SECCOMP_RET_ALLOW}
#define TRACE_CALL(number) {BPF_IF_EQUAL, 0, 1, number}, TRACE
#define TRACE_IF_ABSOLUTE(number) \
  {BPF_IF_EQUAL, 0, 4, number}, LOAD_LOW(1), {BPF_IF_ANY_BIT, 0, 1, TIMER_ABSTIME}, TRACE, ALLOW

// Selects a superset of the calls that enterSyscall changes.
static const BpfInstruction filter[] = {
    LOAD_ARCH, {BPF_IF_EQUAL, 1, 0, AUDIT_ARCH_X86_64}, ALLOW,
    LOAD_NUMBER,
    // clock_gettime without the stub's mark, unless it reads the monotonic clock or one with a computed ID.
    {BPF_IF_EQUAL, 0, 7, SYS_clock_gettime},
    LOAD_LOW(5), {BPF_IF_EQUAL, 4, 0, TRUE_TIME_MARK},
    LOAD_LOW(0), {BPF_IF_EQUAL, 2, 0, CLOCK_MONOTONIC}, {BPF_IF_ANY_BIT, 1, 0, ~15u},
    TRACE, ALLOW,
    // futex with a timeout on the wall clock.
    {BPF_IF_EQUAL, 0, 10, SYS_futex},
    LOAD_LOW(1), {BPF_IF_ANY_BIT, 2, 0, FUTEX_CLOCK_REALTIME},
    {BPF_AND, 0, 0, FUTEX_COMMAND_MASK}, {BPF_IF_EQUAL, 0, 5, FUTEX_LOCK_PI},
    LOAD_LOW(3), {BPF_IF_EQUAL, 0, 2, 0}, LOAD_HIGH(3), {BPF_IF_EQUAL, 1, 0, 0},
    TRACE, ALLOW,
    TRACE_IF_ABSOLUTE(SYS_clock_nanosleep), TRACE_IF_ABSOLUTE(SYS_timerfd_settime), TRACE_IF_ABSOLUTE(SYS_timer_settime),
    TRACE_CALL(SYS_gettimeofday), TRACE_CALL(SYS_time), TRACE_CALL(SYS_mq_timedsend), TRACE_CALL(SYS_mq_timedreceive),
    ALLOW,
};

bool installSyscallFilter(void) {
  struct {
    unsigned short length;
    const BpfInstruction *instructions;
  } program = {sizeof filter / sizeof *filter, filter};
  if (prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0) return true;
  // Without CAP_SYS_ADMIN, a process must first give up gaining privileges through setuid binaries.
  return prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0 && prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

typedef struct user_regs_struct Registers;

static bool readsWallClock(const Registers *call) {
  if (call->orig_rax == SYS_time) return true;
  if (call->orig_rax == SYS_gettimeofday) return call->rdi != 0;
  uint32_t clock = call->rdi;
  return call->orig_rax == SYS_clock_gettime && call->r9 != TRUE_TIME_MARK && clock < 32 && (WALL_CLOCKS >> clock & 1);
}

// The register that points to the call's absolute deadline, or NULL if it takes none.
static __typeof__(((Registers *)0)->rdx) *deadlineRegister(Registers *call) {
  int command = call->rsi & FUTEX_COMMAND_MASK;
  switch (call->orig_rax) {
  case SYS_futex:
    if (command == FUTEX_LOCK_PI) return &call->r10;
    if (command != FUTEX_WAIT_BITSET && command != FUTEX_WAIT_REQUEUE_PI && command != FUTEX_LOCK_PI2) return NULL;
    return call->rsi & FUTEX_CLOCK_REALTIME ? &call->r10 : NULL;
  case SYS_clock_nanosleep:
  case SYS_timerfd_settime:
  case SYS_timer_settime:
    return call->rsi & TIMER_ABSTIME ? &call->rdx : NULL;
  case SYS_mq_timedsend:
  case SYS_mq_timedreceive:
    return &call->r8;
  default:
    return NULL;
  }
}

// Setting a timer does not name its clock, but other clocks count from boot and stay below ten years. Later times mean "never".
static bool isWallClockTime(const struct timespec *time) {
  const int64_t year = 365 * 86400;
  return time->tv_sec > 10 * year && time->tv_sec < 250 * year && time->tv_nsec >= 0 && time->tv_nsec < NS_PER_SECOND;
}

static int64_t toNanoseconds(struct timespec time) { return time.tv_sec * NS_PER_SECOND + time.tv_nsec; }

static struct timespec toTimespec(int64_t time) { return (struct timespec){time / NS_PER_SECOND, time % NS_PER_SECOND}; }

// The caller may reuse its deadline, so the kernel gets a copy, on the stack below the 128 bytes that the ABI reserves.
static bool translateDeadline(pid_t thread, int memory, Registers call, const Skew *skew) {
  __auto_type pointer = deadlineRegister(&call);
  if (pointer == NULL || *pointer == 0) return false;
  // A timer has its interval before its deadline.
  int last = call.orig_rax == SYS_timerfd_settime || call.orig_rax == SYS_timer_settime;
  struct timespec times[2];
  ssize_t size = (last + 1) * sizeof *times;
  if (pread(memory, times, size, *pointer) != size || !isWallClockTime(&times[last])) return false;
  times[last] = toTimespec(trueDeadline(toNanoseconds(times[last]), trueTime(), skew));
  *pointer = (call.rsp - 128 - sizeof times) & ~15ull;
  return pwrite(memory, times, size, *pointer) == size && ptrace(PTRACE_SETREGS, thread, 0, &call) == 0;
}

static void enterSyscall(pid_t thread, int memory, PendingSyscall *pending, const Registers *call, const Skew *skew) {
  pending->entry = *call;
  if (readsWallClock(call)) pending->kind = CLOCK_READ;
  else if (translateDeadline(thread, memory, *call, skew)) pending->kind = DEADLINE;
}

static void skewResult(int memory, Registers *call, const Skew *skew) {
  if ((int64_t)call->rax < 0) return;
  struct timespec time = toTimespec(skewedTime(trueTime(), skew));
  struct timeval microseconds = {time.tv_sec, time.tv_nsec / 1000};
  ssize_t written = 0;
  if (call->orig_rax == SYS_time) {
    call->rax = time.tv_sec;
    if (call->rdi != 0) written = pwrite(memory, &time.tv_sec, sizeof time.tv_sec, call->rdi);
  } else if (call->orig_rax == SYS_gettimeofday) {
    written = pwrite(memory, &microseconds, sizeof microseconds, call->rdi);
  } else if (pread(memory, &time, sizeof time, call->rsi) == sizeof time) {
    time = toTimespec(skewedTime(toNanoseconds(time), skew));
    written = pwrite(memory, &time, sizeof time, call->rsi);
  }
  if (written < 0) call->rax = -EFAULT;
}

void handleSyscallStop(pid_t thread, int memory, PendingSyscall *pending, const Skew *skew) {
  Registers call;
  if (pending->kind == NO_SYSCALL) {
    // The kernel presets the result to ENOSYS on entry.
    if (isSkewed(skew) && memory >= 0 && ptrace(PTRACE_GETREGS, thread, 0, &call) == 0 && (int64_t)call.rax == -ENOSYS)
      enterSyscall(thread, memory, pending, &call, skew);
    return;
  }
  if (ptrace(PTRACE_GETREGS, thread, 0, &call) == 0) {
    if (pending->kind == CLOCK_READ) skewResult(memory, &call, skew);
    // System calls preserve their argument registers.
    call.rdx = pending->entry.rdx;
    call.r10 = pending->entry.r10;
    call.r8 = pending->entry.r8;
    ptrace(PTRACE_SETREGS, thread, 0, &call);
  }
  pending->kind = NO_SYSCALL;
}
