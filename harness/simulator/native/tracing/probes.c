#include "tracing/probes.h"

#include <signal.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tracing/tracee.h"

void sendProbe(const Thread *thread) {
  syscall(SYS_tgkill, thread->process->pid, thread->tid, SIGSTOP);
}

bool isProbe(const Thread *thread, int status) {
  siginfo_t cause;
  return WIFSTOPPED(status) && status >> 8 == SIGSTOP && ptrace(PTRACE_GETSIGINFO, thread->tid, 0, &cause) == 0 &&
         cause.si_code == SI_TKILL && cause.si_pid == getpid();
}

void repeatCutCall(const Thread *thread) {
#ifdef SYS_poll
  enum { NEEDS_RESTART_SYSCALL = -516 }; // the kernel's ERESTART_RESTARTBLOCK
  const Registers registers = readRegisters(thread);
  if (callIn(&registers).number == SYS_poll && callResult(&registers) == NEEDS_RESTART_SYSCALL) rewindCall(thread, registers);
#else
  (void)thread;
#endif
}

bool takeBackCall(const Thread *thread, int status) {
  if (!WIFSTOPPED(status) || status >> 16 != PTRACE_EVENT_SECCOMP) return false;
  rewindCall(thread, readRegisters(thread));
  return true;
}
