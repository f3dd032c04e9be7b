#include "syscalls.h"

#include <elf.h>
#include <errno.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

// From the kernel's headers, which musl does not include.
enum { FUTEX_LOCK_PI = 6, FUTEX_WAIT_BITSET = 9, FUTEX_WAIT_REQUEUE_PI = 11, FUTEX_LOCK_PI2 = 13 };
enum { FUTEX_COMMAND_MASK = 127, FUTEX_CLOCK_REALTIME = 256 };
enum { BPF_LOAD = 0x20, BPF_AND = 0x54, BPF_IF_EQUAL = 0x15, BPF_IF_ANY_BIT = 0x45, BPF_RETURN = 0x06 };
enum { SECCOMP_MODE_FILTER = 2, SECCOMP_RET_TRACE = 0x7ff00000, SECCOMP_RET_ALLOW = 0x7fff0000 };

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
    LOAD_ARCH, {BPF_IF_EQUAL, 1, 0, AUDIT_ARCH}, ALLOW,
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
    TRACE_CALL(SYS_gettimeofday), TRACE_CALL(SYS_mq_timedsend), TRACE_CALL(SYS_mq_timedreceive),
#ifdef SYS_time
    TRACE_CALL(SYS_time),
#endif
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

static bool accessRegisters(int request, pid_t thread, Registers *registers) {
  return ptrace(request, thread, (long)NT_PRSTATUS, &(struct iovec){registers, sizeof *registers}) == 0;
}

static bool isTimeCall(const Registers *call) {
#ifdef SYS_time
  return CALL_NUMBER(call) == SYS_time;
#else
  (void)call;
  return false;
#endif
}

static bool readsWallClock(const Registers *call) {
  if (isTimeCall(call)) return true;
  if (CALL_NUMBER(call) == SYS_gettimeofday) return ARGUMENT(call, 0) != 0;
  uint32_t clock = ARGUMENT(call, 0);
  return CALL_NUMBER(call) == SYS_clock_gettime && ARGUMENT(call, 5) != TRUE_TIME_MARK && clock < 32 &&
         (WALL_CLOCKS >> clock & 1);
}

enum { NO_DEADLINE = -1 };

// The index of the argument that points to the call's absolute deadline.
static int deadlineIndex(const Registers *call) {
  int flags = ARGUMENT(call, 1), command = flags & FUTEX_COMMAND_MASK;
  switch (CALL_NUMBER(call)) {
  case SYS_futex:
    if (command == FUTEX_LOCK_PI) return 3;
    if (command != FUTEX_WAIT_BITSET && command != FUTEX_WAIT_REQUEUE_PI && command != FUTEX_LOCK_PI2) return NO_DEADLINE;
    return flags & FUTEX_CLOCK_REALTIME ? 3 : NO_DEADLINE;
  case SYS_clock_nanosleep:
  case SYS_timerfd_settime:
  case SYS_timer_settime:
    return flags & TIMER_ABSTIME ? 2 : NO_DEADLINE;
  case SYS_mq_timedsend:
  case SYS_mq_timedreceive:
    return 4;
  default:
    return NO_DEADLINE;
  }
}

// Setting a timer does not name its clock, but other clocks count from boot and stay below ten years. Later times mean "never".
static bool isWallClockTime(const struct timespec *time) {
  const int64_t year = 365 * 86400;
  return time->tv_sec > 10 * year && time->tv_sec < 250 * year && time->tv_nsec >= 0 && time->tv_nsec < NS_PER_SECOND;
}

static int64_t toNanoseconds(struct timespec time) { return time.tv_sec * NS_PER_SECOND + time.tv_nsec; }

static struct timespec toTimespec(int64_t time) { return (struct timespec){time / NS_PER_SECOND, time % NS_PER_SECOND}; }

// The caller may reuse its deadline, so the kernel gets a copy, on the stack below the 128 bytes that x86-64 reserves.
static bool translateDeadline(pid_t thread, int memory, Registers call, const Skew *skew) {
  int index = deadlineIndex(&call);
  if (index == NO_DEADLINE || ARGUMENT(&call, index) == 0) return false;
  __auto_type pointer = &ARGUMENT(&call, index);
  // A timer has its interval before its deadline.
  int last = CALL_NUMBER(&call) == SYS_timerfd_settime || CALL_NUMBER(&call) == SYS_timer_settime;
  struct timespec times[2];
  ssize_t size = (last + 1) * sizeof *times;
  if (pread(memory, times, size, *pointer) != size || !isWallClockTime(&times[last])) return false;
  times[last] = toTimespec(trueDeadline(toNanoseconds(times[last]), trueTime(), skew));
  *pointer = (STACK_POINTER(&call) - 128 - sizeof times) & ~15ull;
  return pwrite(memory, times, size, *pointer) == size && accessRegisters(PTRACE_SETREGSET, thread, &call);
}

static void enterSyscall(pid_t thread, int memory, PendingSyscall *pending, const Registers *call, const Skew *skew) {
  pending->entry = *call;
  if (readsWallClock(call)) pending->kind = CLOCK_READ;
  else if (translateDeadline(thread, memory, *call, skew)) pending->kind = DEADLINE;
}

// `call` holds the registers at the entry. Returns the result that the thread should see.
static int64_t skewResult(int memory, const Registers *call, int64_t result, const Skew *skew) {
  if (result < 0) return result;
  struct timespec time = toTimespec(skewedTime(trueTime(), skew));
  struct timeval microseconds = {time.tv_sec, time.tv_nsec / 1000};
  ssize_t written = 0;
  if (isTimeCall(call)) {
    result = time.tv_sec;
    if (ARGUMENT(call, 0) != 0) written = pwrite(memory, &time.tv_sec, sizeof time.tv_sec, ARGUMENT(call, 0));
  } else if (CALL_NUMBER(call) == SYS_gettimeofday) {
    written = pwrite(memory, &microseconds, sizeof microseconds, ARGUMENT(call, 0));
  } else if (pread(memory, &time, sizeof time, ARGUMENT(call, 1)) == sizeof time) {
    time = toTimespec(skewedTime(toNanoseconds(time), skew));
    written = pwrite(memory, &time, sizeof time, ARGUMENT(call, 1));
  }
  return written < 0 ? -EFAULT : result;
}

void handleSyscallStop(pid_t thread, bool isSeccompStop, int memory, PendingSyscall *pending, const Skew *skew) {
  Registers call;
  if (pending->kind == NO_SYSCALL) {
    if (isSkewed(skew) && memory >= 0 && accessRegisters(PTRACE_GETREGSET, thread, &call) &&
        (isSeccompStop || isCallEntry(&call)))
      enterSyscall(thread, memory, pending, &call, skew);
    return;
  }
  if (accessRegisters(PTRACE_GETREGSET, thread, &call)) {
    if (pending->kind == CLOCK_READ) {
      CALL_RESULT(&call) = skewResult(memory, &pending->entry, CALL_RESULT(&call), skew);
    } else { // System calls preserve their argument registers.
      int index = deadlineIndex(&pending->entry);
      ARGUMENT(&call, index) = ARGUMENT(&pending->entry, index);
    }
    accessRegisters(PTRACE_SETREGSET, thread, &call);
  }
  pending->kind = NO_SYSCALL;
}
