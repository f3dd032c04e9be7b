#include "syscalls/table.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "blocking/allowance.h"
#include "blocking/busy-threads.h"
#include "blocking/futex.h"
#include "blocking/known-streams.h"
#include "blocking/poll.h"
#include "blocking/signals.h"
#include "blocking/waits.h"
#include "cluster/trace.h"
#include "coverage/coverage.h"
#include "coverage/rare-code.h"
#include "disk/attribute-calls.h"
#include "disk/disk-calls.h"
#include "disk/name-calls.h"
#include "disk/sync-calls.h"
#include "disk/write-calls.h"
#include "network/interface-calls.h"
#include "network/option-calls.h"
#include "network/socket-calls.h"
#include "sandbox/image-mounts.h"
#include "support/fail.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "syscalls/aio.h"
#include "syscalls/file-numbers.h"
#include "syscalls/files.h"
#include "syscalls/instructions.h"
#include "syscalls/machine-info.h"
#include "syscalls/pids.h"
#include "syscalls/read-write.h"
#include "syscalls/scheduling-calls.h"
#include "syscalls/slow-activity.h"
#include "syscalls/timers.h"
#include "tracing/tracee.h"
#include "tracing/unsupported.h"

enum { CALL_NUMBERS = 512 };
#define COST_OF_CALL 500ull // virtual nanoseconds, so that loops that poll a clock terminate

typedef enum { ALWAYS, IS, IS_NOT, IS_BELOW, HAS_BIT } Test;

typedef struct {
  int number;
  const char *name;
  void (*handle)(Thread *); // NULL: the filter returns a result without trapping
  int error;                // the filter's result; 0: success
  /** Restricts the entry to calls with a matching argument. Others fall through to later entries, or to `harmless`. */
  struct {
    Test test;
    int argument; // from 0
    uint32_t value;
  } when;
} Call;

/** Handles executable and shared mappings. */
static void callMmap(Thread *thread) {
  ARGUMENTS(thread, address, size, protection, flags);
  if ((args.flags & MAP_SHARED) != 0) {
    forgetSharedPages();
    trackSharedMapping(thread);
  }
  if ((args.protection & PROT_EXEC) != 0) patchMapped(thread);
}

static void callFcntl(Thread *thread) {
  ARGUMENTS(thread, descriptor, command);
  ((uint32_t)args.command == F_SETFL ? callSetBlocking : callLockRange)(thread);
}

static void callIoctl(Thread *thread) {
  ARGUMENTS(thread, descriptor, request);
  ((uint32_t)args.request == FIONBIO ? callSetBlocking : callInterfaceIoctl)(thread);
}

/** Behaves like an older kernel, or one built without the feature. */
static void callMissing(Thread *thread) {
  refuseUnsupported(thread, callName(callNumber(thread)), ENOSYS);
}

/** Behaves as if the descriptors did not support splicing. */
static void callSplice(Thread *thread) {
  refuseUnsupported(thread, callName(callNumber(thread)), EINVAL);
}

/**
 * Denied here, because the filter would also deny it to the simulator, which uses it to move processes to their
 * machine. A process may only enter its image.
 */
static void callSetns(Thread *thread) {
  ARGUMENTS(thread, descriptor);
  CLOSED_AT_END mounts = borrowDescriptor(thread, (int)args.descriptor);
  const Container *container = thread->process->container == NULL ? containerOfMounts(mounts) : NULL;
  if (container == NULL)
    answerCall(thread, -EPERM);
  else
    thread->process->container = container;
}

static void letKernel(Thread *thread) {
  (void)thread;
}

/** A process can have only one tracer. */
static void callPtrace(Thread *thread) {
  refuseUnsupported(thread, "ptrace", EPERM);
}

// Tables: several calls to a line.
// clang-format off
#define HANDLED(name, function) {SYS_##name, #name, function, 0, {ALWAYS, 0, 0}}
#define ERROR(name, error) {SYS_##name, #name, NULL, error, {ALWAYS, 0, 0}}
#define ONLY(name, function, argument, test, value) {SYS_##name, #name, function, 0, {test, argument, value}}
#define NUMBERED(number, name) {number, #name, callMissing, 0, {ALWAYS, 0, 0}} // newer than some C libraries

static const Call calls[] = {
    // time
    HANDLED(clock_gettime, callClockGettime), HANDLED(gettimeofday, callGettimeofday), HANDLED(times, callTimes),
    HANDLED(getrusage, callGetrusage), HANDLED(nanosleep, callNanosleep), HANDLED(clock_nanosleep, callClockNanosleep),
    HANDLED(setitimer, callSetitimer), HANDLED(getitimer, callGetitimer), HANDLED(timerfd_create, callTimerfdCreate),
    HANDLED(timerfd_settime, callTimerSettime), HANDLED(timerfd_gettime, callTimerGettime),
    HANDLED(timer_create, callTimerCreate), HANDLED(timer_settime, callTimerSettime),
    HANDLED(timer_gettime, callTimerGettime), HANDLED(timer_getoverrun, callTimerGetoverrun),
    HANDLED(timer_delete, callTimerDelete),
    // threads and children
    HANDLED(futex, callFutex), HANDLED(sched_yield, callYield), HANDLED(wait4, callWait4), HANDLED(waitid, callWaitid),
    HANDLED(exit, callExit), HANDLED(exit_group, letKernel), HANDLED(execve, letKernel), HANDLED(execveat, letKernel),
    HANDLED(set_tid_address, callSetTidAddress), HANDLED(clone, callClone), HANDLED(clone3, callClone),
    ONLY(prctl, callPrctl, 0, IS, PR_SET_PDEATHSIG), ONLY(prctl, callPrctl, 0, IS, PR_SET_CHILD_SUBREAPER),
    // signals
    HANDLED(rt_sigaction, callSigaction), HANDLED(rt_sigsuspend, callSigsuspend),
    HANDLED(rt_sigtimedwait, callSigtimedwait), HANDLED(signalfd4, callSignalfd), HANDLED(kill, callKill),
    HANDLED(rt_sigqueueinfo, callKill), HANDLED(tgkill, callThreadKill), HANDLED(tkill, callThreadKill),
    HANDLED(rt_tgsigqueueinfo, callThreadKill), HANDLED(pidfd_send_signal, callKill),
    // descriptors
    HANDLED(read, callRead), HANDLED(readv, callRead), HANDLED(write, callWrite), HANDLED(writev, callWrite),
    HANDLED(pread64, callReadAt), HANDLED(preadv, callReadAt), HANDLED(preadv2, callReadAt),
    ONLY(close, callClose, 0, IS_BELOW, KNOWN_STREAMS), HANDLED(close_range, callClose), HANDLED(dup3, callClose),
    ONLY(fcntl, callFcntl, 1, IS, F_SETFL), ONLY(ioctl, callIoctl, 1, IS, FIONBIO),
    // waits; with a timeout of 0, the kernel does not block
    HANDLED(ppoll, callPoll), HANDLED(pselect6, callSelect), ONLY(epoll_pwait, callEpollWait, 3, IS_NOT, 0),
    HANDLED(epoll_pwait2, callEpollWait),
    // network
    HANDLED(socket, callSocket), HANDLED(bind, callBind), HANDLED(connect, callConnect), HANDLED(accept, callAccept),
    HANDLED(listen, callListen),
    HANDLED(accept4, callAccept), HANDLED(getsockname, callGetsockname), HANDLED(getpeername, callGetsockname),
    HANDLED(setsockopt, callSetsockopt), HANDLED(getsockopt, callGetsockopt), HANDLED(recvfrom, callRead),
    HANDLED(recvmsg, callRead), HANDLED(sendto, callWrite), HANDLED(sendmsg, callWrite), HANDLED(recvmmsg, callRead),
    HANDLED(sendmmsg, callWrite), HANDLED(sendfile, callWrite), ONLY(ioctl, callIoctl, 1, HAS_BIT, SIOCGIFNAME & 0x8000),
    // files
    HANDLED(openat, callOpen), HANDLED(fstat, callStat), HANDLED(newfstatat, callStat), HANDLED(statx, callStatx),
    HANDLED(statfs, callStatfs), HANDLED(fstatfs, callStatfs), HANDLED(fsync, callSyncFile),
    HANDLED(fdatasync, callSyncFile), HANDLED(sync, callSyncDisk), HANDLED(syncfs, callSyncDisk),
    HANDLED(msync, callMsync), HANDLED(flock, callFlock), ONLY(fcntl, callFcntl, 1, IS, F_SETLKW),
    ONLY(fcntl, callFcntl, 1, IS, F_OFD_SETLKW), HANDLED(io_submit, callIoSubmit), HANDLED(io_getevents, callIoGetevents),
    HANDLED(io_destroy, callIoDestroy), HANDLED(pwrite64, callWriteAt), HANDLED(pwritev, callWriteAt),
    HANDLED(pwritev2, callWriteAt), HANDLED(truncate, callTruncate), HANDLED(ftruncate, callTruncate),
    HANDLED(fallocate, callFallocate), HANDLED(mkdirat, callMakeName), HANDLED(linkat, callMakeName),
    HANDLED(symlinkat, callMakeName), HANDLED(unlinkat, callRemoveName), HANDLED(renameat, callRename),
    HANDLED(renameat2, callRename), HANDLED(openat2, callOpen), HANDLED(copy_file_range, callWriteAt),
    HANDLED(utimensat, callSetTimes), HANDLED(mknodat, callMakeName), HANDLED(getdents64, callListDirectory),
    HANDLED(readlinkat, callReadLink), HANDLED(fchmod, callSetAttribute), HANDLED(fchmodat, callSetAttribute),
    HANDLED(fchown, callSetAttribute), HANDLED(fchownat, callSetAttribute), HANDLED(setxattr, callSetAttribute),
    HANDLED(lsetxattr, callSetAttribute), HANDLED(fsetxattr, callSetAttribute), HANDLED(removexattr, callSetAttribute),
    HANDLED(lremovexattr, callSetAttribute), HANDLED(fremovexattr, callSetAttribute),
    HANDLED(inotify_add_watch, callAddWatch),
    // the machine
    HANDLED(getrandom, callGetrandom), HANDLED(getcpu, callGetcpu), HANDLED(sched_getaffinity, callGetaffinity),
    HANDLED(sched_setaffinity, callSetaffinity), HANDLED(sched_setscheduler, callSetScheduling),
    HANDLED(sched_setparam, callSetScheduling), HANDLED(sched_setattr, callSetScheduling),
    HANDLED(uname, callUname), HANDLED(sysinfo, callSysinfo), ONLY(mmap, callMmap, 2, HAS_BIT, PROT_EXEC),
    ONLY(mmap, callMmap, 3, HAS_BIT, MAP_SHARED),
    // Applications have fallbacks for these. glibc tries `rseq` in every thread, so it is not reported.
    ERROR(rseq, ENOSYS), HANDLED(splice, callSplice), HANDLED(tee, callSplice), HANDLED(io_uring_setup, callMissing),
    HANDLED(io_uring_enter, callMissing), HANDLED(io_uring_register, callMissing), HANDLED(io_pgetevents, callMissing),
    HANDLED(add_key, callMissing), HANDLED(request_key, callMissing), HANDLED(keyctl, callMissing),
    HANDLED(pidfd_getfd, callMissing), NUMBERED(440, process_madvise), NUMBERED(444, landlock_create_ruleset),
    NUMBERED(447, memfd_secret), NUMBERED(449, futex_waitv), NUMBERED(451, cachestat), NUMBERED(452, fchmodat2),
    NUMBERED(453, map_shadow_stack), NUMBERED(462, mseal), ERROR(userfaultfd, EPERM), ERROR(perf_event_open, EPERM),
    ERROR(bpf, EPERM), ERROR(fanotify_init, EPERM),
    // Denied, as for an unprivileged user.
    ERROR(settimeofday, EPERM), ERROR(clock_settime, EPERM), ERROR(adjtimex, EPERM), ERROR(clock_adjtime, EPERM),
    ERROR(syslog, EPERM), ERROR(mount, EPERM), ERROR(umount2, EPERM), ERROR(pivot_root, EPERM), ERROR(unshare, EPERM),
    HANDLED(setns, callSetns), ERROR(sethostname, EPERM), ERROR(setdomainname, EPERM), ERROR(reboot, EPERM),
    ERROR(swapon, EPERM), ERROR(swapoff, EPERM), ERROR(acct, EPERM), ERROR(init_module, EPERM),
    ERROR(finit_module, EPERM), ERROR(delete_module, EPERM), ERROR(kexec_load, EPERM), ERROR(quotactl, EPERM),
    ERROR(vhangup, EPERM), ERROR(open_by_handle_at, EPERM),
    // Unsupported: these may block in the kernel, or would need more simulation.
    HANDLED(semop, callMissing), HANDLED(semtimedop, callMissing), HANDLED(msgrcv, callMissing), HANDLED(msgsnd, callMissing),
    HANDLED(mq_timedreceive, callMissing), HANDLED(mq_timedsend, callMissing), HANDLED(mq_notify, callMissing),
    ERROR(io_cancel, EINVAL), HANDLED(vmsplice, callMissing), HANDLED(ptrace, callPtrace),
    ERROR(restart_syscall, EINTR),
#ifdef __x86_64__
    HANDLED(time, callTime), HANDLED(alarm, callAlarm), HANDLED(fork, callClone), HANDLED(vfork, callClone),
    HANDLED(pause, callPause), HANDLED(signalfd, callSignalfd), HANDLED(dup2, callClose),
    ONLY(poll, callPoll, 2, IS_NOT, 0), HANDLED(select, callSelect), ONLY(epoll_wait, callEpollWait, 3, IS_NOT, 0),
    HANDLED(open, callOpen), HANDLED(stat, callStat), HANDLED(lstat, callStat), HANDLED(mkdir, callMakeName),
    HANDLED(link, callMakeName), HANDLED(symlink, callMakeName), HANDLED(unlink, callRemoveName),
    HANDLED(rmdir, callRemoveName), HANDLED(rename, callRename), HANDLED(creat, callOpen), HANDLED(utime, callSetTimes),
    HANDLED(utimes, callSetTimes), HANDLED(futimesat, callSetTimes), ERROR(iopl, EPERM), ERROR(ioperm, EPERM),
    HANDLED(modify_ldt, callMissing), HANDLED(mknod, callMakeName), HANDLED(getdents, callListDirectory),
    HANDLED(readlink, callReadLink), HANDLED(chmod, callSetAttribute), HANDLED(chown, callSetAttribute),
    HANDLED(lchown, callSetAttribute),
#endif
};

#define KERNEL(name) {SYS_##name, #name}
static const struct {
  int number;
  const char *name;
} harmless[] = {
    KERNEL(close), KERNEL(lseek), KERNEL(mmap), KERNEL(mprotect), KERNEL(munmap), KERNEL(brk), KERNEL(rt_sigprocmask),
    KERNEL(rt_sigreturn), KERNEL(ioctl), KERNEL(mremap), KERNEL(mincore), KERNEL(madvise),
    KERNEL(shmget), KERNEL(shmat), KERNEL(shmctl), KERNEL(dup), KERNEL(getpid), KERNEL(shutdown),
    KERNEL(socketpair), KERNEL(semget), KERNEL(semctl), KERNEL(shmdt), KERNEL(msgget), KERNEL(msgctl), KERNEL(fcntl),
    KERNEL(getcwd), KERNEL(chdir), KERNEL(fchdir), KERNEL(umask), KERNEL(getrlimit), KERNEL(getuid), KERNEL(getgid),
    KERNEL(setuid), KERNEL(setgid), KERNEL(geteuid), KERNEL(getegid), KERNEL(setpgid), KERNEL(getppid), KERNEL(setsid),
    KERNEL(setreuid), KERNEL(setregid), KERNEL(getgroups), KERNEL(setgroups), KERNEL(setresuid), KERNEL(getresuid),
    KERNEL(setresgid), KERNEL(getresgid), KERNEL(getpgid), KERNEL(setfsuid), KERNEL(setfsgid), KERNEL(getsid),
    KERNEL(capget), KERNEL(capset), KERNEL(rt_sigpending), KERNEL(sigaltstack), KERNEL(personality),
    KERNEL(getpriority), KERNEL(setpriority), KERNEL(sched_getparam), KERNEL(sched_getscheduler),
    KERNEL(sched_get_priority_max), KERNEL(sched_get_priority_min), KERNEL(sched_rr_get_interval), KERNEL(mlock),
    KERNEL(munlock), KERNEL(mlockall), KERNEL(munlockall), KERNEL(prctl), KERNEL(setrlimit), KERNEL(chroot),
    KERNEL(gettid), KERNEL(epoll_pwait), KERNEL(readahead), KERNEL(getxattr), KERNEL(lgetxattr), KERNEL(fgetxattr),
    KERNEL(listxattr), KERNEL(llistxattr), KERNEL(flistxattr), KERNEL(io_setup), KERNEL(fadvise64),
    KERNEL(clock_getres), KERNEL(epoll_ctl), KERNEL(mbind), KERNEL(set_mempolicy), KERNEL(get_mempolicy),
    KERNEL(mq_open), KERNEL(mq_unlink), KERNEL(mq_getsetattr), KERNEL(ioprio_set), KERNEL(ioprio_get),
    KERNEL(inotify_rm_watch), KERNEL(faccessat), KERNEL(set_robust_list),
    KERNEL(get_robust_list), KERNEL(sync_file_range), KERNEL(eventfd2), KERNEL(epoll_create1), KERNEL(pipe2),
    KERNEL(inotify_init1), KERNEL(prlimit64), KERNEL(name_to_handle_at), KERNEL(process_vm_readv),
    KERNEL(process_vm_writev), KERNEL(kcmp), KERNEL(sched_getattr), KERNEL(seccomp), KERNEL(memfd_create),
    KERNEL(membarrier), KERNEL(mlock2), KERNEL(pkey_mprotect), KERNEL(pkey_alloc), KERNEL(pkey_free),
    KERNEL(faccessat2), KERNEL(pidfd_open),
#ifdef __x86_64__
    KERNEL(access), KERNEL(pipe), KERNEL(getpgrp), KERNEL(arch_prctl), KERNEL(epoll_wait), KERNEL(poll),
    KERNEL(epoll_create), KERNEL(inotify_init), KERNEL(eventfd),
#endif
};
// clang-format on

enum { HANDLED_CALLS = sizeof calls / sizeof *calls, HARMLESS_CALLS = sizeof harmless / sizeof *harmless };

PER_RUN u64 callCount;
static const Call *byNumber[CALL_NUMBERS];

void prepareCalls(void) {
  for (int i = 0; i < HANDLED_CALLS; i++)
    if (calls[i].handle != NULL) byNumber[calls[i].number] = &calls[i];
}

const char *callName(long number) {
  static char unnamed[32];
  for (int i = 0; i < HANDLED_CALLS; i++)
    if (calls[i].number == number) return calls[i].name;
  for (int i = 0; i < HARMLESS_CALLS; i++)
    if (harmless[i].number == number) return harmless[i].name;
  snprintf(unnamed, sizeof unnamed, "system call %ld", number);
  return unnamed;
}

static struct sock_filter *addStatement(struct sock_filter *next, uint16_t code, uint32_t value) {
  *next = (struct sock_filter)BPF_STMT(code, value);
  return next + 1;
}

/** Emits a jump that skips `ifFalse` statements if the test fails, and `ifTrue` if it succeeds. */
static struct sock_filter *addSkip(struct sock_filter *next, uint16_t test, uint32_t value, uint8_t ifFalse,
                                   uint8_t ifTrue) {
  *next = (struct sock_filter)BPF_JUMP(BPF_JMP | test | BPF_K, value, ifTrue, ifFalse);
  return next + 1;
}

static uint32_t actionOf(const Call *call) {
  return call->handle != NULL ? SECCOMP_RET_TRACE : SECCOMP_RET_ERRNO | (uint32_t)call->error;
}

static struct sock_filter *addCall(struct sock_filter *next, const Call *call) {
  const uint32_t argument = (uint32_t)offsetof(struct seccomp_data, args) + 8 * (uint32_t)call->when.argument;
  if (call->when.test == ALWAYS) {
    next = addSkip(next, BPF_JEQ, (uint32_t)call->number, 1, 0);
    return addStatement(next, BPF_RET | BPF_K, actionOf(call));
  }
  static const uint16_t jumps[] = {[IS] = BPF_JEQ, [IS_NOT] = BPF_JEQ, [IS_BELOW] = BPF_JGE, [HAS_BIT] = BPF_JSET};
  const bool isNegated = call->when.test == IS_NOT || call->when.test == IS_BELOW;
  next = addSkip(next, BPF_JEQ, (uint32_t)call->number, 4, 0);
  next = addStatement(next, BPF_LD | BPF_W | BPF_ABS, argument);
  next = addSkip(next, jumps[call->when.test], call->when.value, !isNegated, isNegated);
  next = addStatement(next, BPF_RET | BPF_K, actionOf(call));
  return addStatement(next, BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr));
}

/** Traps every call that is not known to be harmless. */
void installFilter(void) {
  struct sock_filter filter[HARMLESS_CALLS * 2 + HANDLED_CALLS * 5 + 4], *next = filter;
  next = addStatement(next, BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr));
  for (int i = 0; i < HANDLED_CALLS; i++) next = addCall(next, &calls[i]);
  for (int i = 0; i < HARMLESS_CALLS; i++) {
    next = addSkip(next, BPF_JEQ, (uint32_t)harmless[i].number, 1, 0);
    next = addStatement(next, BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
  }
  next = addStatement(next, BPF_RET | BPF_K, SECCOMP_RET_TRACE);
  const struct sock_fprog program = {(unsigned short)(next - filter), filter};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) failCall("PR_SET_NO_NEW_PRIVS");
  if (prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0) failCall("PR_SET_SECCOMP");
}

static bool isSameCall(const Registers *a, const Registers *b) {
  const SystemCall first = callIn(a), second = callIn(b);
  return programCounter(a) == programCounter(b) && stackPointer(a) == stackPointer(b) && first.number == second.number &&
         first.arguments.at[0] == second.arguments.at[0];
}

void handleCall(Thread *thread) {
  thread->call = readRegisters(thread);
  thread->finish = NULL;
  thread->stopsAtExit = thread->isChanged = false;
  thread->wallDeadline = 0;
  thread->hasOwnMask = false;
  thread->isRepeat = isSameCall(&thread->call, &thread->kept.call);
  thread->written = thread->isRepeat ? thread->kept.written : 0;
  if (thread->isRepeat) setProgramCounter(&thread->kept.call, 0);
  thread->loopTime = 0;
  const long number = callIn(&thread->call).number;
  const Call *call = number >= 0 && number < CALL_NUMBERS ? byNumber[number] : NULL;
  if (isOnController(thread)) {
    chargeControllerCall(thread);
  } else {
    passTime(COST_OF_CALL);
    callCount++;
    paceThread(thread, number == SYS_sched_yield);
    traceCall(thread, (int)number, call == NULL ? callName(number) : call->name);
    countCallOfExecutable(thread);
    delayIfSlow(thread);
    noticeOutput(thread);
    if (interceptDiskCall(thread)) return;
  }
  (call == NULL ? callMissing : call->handle)(thread);
}
