#include "tracing/tracee.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/trace.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/probes.h"

enum { SYSCALL_STOP = SIGTRAP | 0x80, RED_ZONE = 128 };

bool readMemory(const Thread *thread, u64 from, void *to, size_t size) {
  return readProcess(thread->tid, from, to, size);
}

bool writeMemory(const Thread *thread, u64 to, const void *from, size_t size) {
  return writeProcess(thread->tid, to, from, size);
}

bool readText(const Thread *thread, u64 from, char *to, size_t size) {
  for (size_t length = 0; length < size;) {
    size_t part = 4096 - (from + length) % 4096; // the next page may not exist
    if (part > 256) part = 256;
    if (part > size - length) part = size - length;
    if (!readMemory(thread, from + length, to + length, part)) return false;
    if (memchr(to + length, 0, part) != NULL) return true;
    length += part;
  }
  return false;
}

void patchMemory(const Thread *thread, u64 to, const void *from, size_t size) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/mem", thread->tid);
  const int memory = open(path, O_RDWR | O_CLOEXEC);
  if (memory < 0 || pwrite(memory, from, size, (off_t)to) != (ssize_t)size) failCall("change a process's code");
  close(memory);
}

u64 scratchMemory(const Thread *thread, const void *from, size_t size) {
  const u64 place = (stackPointer(&thread->call) - RED_ZONE - size) & ~15ull;
  writeMemory(thread, place, from, size);
  return place;
}

int borrowDescriptor(const Thread *thread, int descriptor) {
  return descriptor < 0 ? -1 : (int)syscall(SYS_pidfd_getfd, thread->process->pidfd, descriptor, 0);
}

void returnBorrowed(Thread *thread) {
  for (int i = 0; i < thread->watchedCount; i++)
    if (thread->watched[i].fd >= 0) close(thread->watched[i].fd);
  free(thread->watched);
  thread->watched = NULL;
  thread->watchedCount = 0;
}

Registers readRegisters(const Thread *thread) {
  Registers registers = {0};
  if (!loadRegisters(thread->tid, &registers) && errno != ESRCH) failCall("read a thread's registers");
  return registers;
}

// ESRCH means that the thread's process was killed.
static void requireWritten(bool isWritten) {
  if (!isWritten && errno != ESRCH) failCall("write a thread's registers");
}

void writeRegisters(const Thread *thread, const Registers *registers) {
  requireWritten(storeRegisters(thread->tid, registers));
}

static void writeRegistersInCall(const Thread *thread, Registers registers, long number) {
  requireWritten(storeRegistersInCall(thread->tid, registers, number));
}

/** Leaves out PIDs, addresses, and sizes that depend on the host's paths or on files that the node does not open. */
static void noteResult(const Thread *thread, long result) {
  if (isOnController(thread)) return;
  switch (callNumber(thread)) {
    case SYS_wait4:
    case SYS_mmap:
    case SYS_readlinkat:
#ifdef SYS_getdents
    case SYS_getdents:
#endif
    case SYS_getdents64: return;
    default: traceResult(thread, result);
  }
}

void answerCall(Thread *thread, long result) {
  noteResult(thread, result);
  Registers registers = thread->call;
  setCallResult(&registers, result);
  writeRegistersInCall(thread, registers, NO_CALL);
  thread->finish = NULL;
  thread->stopsAtExit = false;
}

void changeCall(Thread *thread, long number, Arguments arguments, void (*finish)(Thread *, long)) {
  Registers registers = thread->call;
  setCallArguments(&registers, arguments);
  writeRegistersInCall(thread, registers, number);
  thread->isChanged = true;
  finishCall(thread, finish);
}

void beginCall(Thread *thread, void (*begin)(Thread *)) {
  thread->begin = begin;
}

void endCall(Thread *thread) {
  Registers registers = readRegisters(thread);
  void (*finish)(Thread *, long) = thread->finish;
  const long result = callResult(&registers);
  noteResult(thread, result);
  if (thread->isChanged) {
    setCallArguments(&registers, callIn(&thread->call).arguments);
    setCallResult(&registers, result); // it may share a register with an argument
    writeRegisters(thread, &registers);
  }
  thread->finish = NULL;
  thread->stopsAtExit = false;
  if (finish != NULL) finish(thread, result);
}

void finishCall(Thread *thread, void (*finish)(Thread *, long)) {
  thread->finish = finish;
  thread->stopsAtExit = true;
}

void setResult(const Thread *thread, long result) {
  noteResult(thread, result);
  Registers registers = readRegisters(thread);
  setCallResult(&registers, result);
  writeRegisters(thread, &registers);
}

void rewindCall(const Thread *thread, Registers registers) {
  setProgramCounter(&registers, programCounter(&registers) - CALL_SIZE);
  setCallNumber(&registers, callIn(&registers).number);
  writeRegistersInCall(thread, registers, NO_CALL);
}

void repeatCall(Thread *thread) {
  rewindCall(thread, thread->call);
  thread->finish = NULL;
  thread->stopsAtExit = false;
}

/** Runs the thread until the next system call entry or exit. */
static void step(const Thread *thread) {
  int status;
  do {
    if (ptrace(PTRACE_SYSCALL, thread->tid, 0, 0) != 0) failCall("PTRACE_SYSCALL");
    awaitStop(thread->tid, &status);
    // The filter sees these calls too, and a probe may have been sent during `exec`.
  } while ((WIFSTOPPED(status) && status >> 16 == PTRACE_EVENT_SECCOMP) || isProbe(thread, status));
  if (!WIFSTOPPED(status) || WSTOPSIG(status) != SYSCALL_STOP) fail("a process exited during startup");
}

/** A pending signal, which survives even `exec`, must wait until the thread runs its own code again. */
static void blockSignals(Injection *injection) {
  const u64 allSignals = ~0ull;
  ptrace(PTRACE_GETSIGMASK, injection->thread->tid, sizeof injection->signalMask, &injection->signalMask);
  ptrace(PTRACE_SETSIGMASK, injection->thread->tid, sizeof allSignals, &allSignals);
}

static void restoreSignals(const Injection *injection) {
  ptrace(PTRACE_SETSIGMASK, injection->thread->tid, sizeof injection->signalMask, &injection->signalMask);
}

Injection beginInjection(Thread *thread) {
  step(thread); // the end of `exec`
  thread->call = readRegisters(thread);
  Injection injection = {.thread = thread, .registers = thread->call};
  blockSignals(&injection);
  const u64 at = programCounter(&injection.registers);
  if (!readMemory(thread, at, injection.code, CALL_SIZE)) failCall("read a process's code");
  patchMemory(thread, at, CALL_INSTRUCTION, CALL_SIZE);
  return injection;
}

long injectCall(const Injection *injection, long number, u64 a, u64 b, u64 c, u64 d, u64 e, u64 f) {
  Registers registers = injection->registers;
  setCallNumber(&registers, number);
  setCallArguments(&registers, (Arguments){{a, b, c, d, e, f}});
  writeRegistersInCall(injection->thread, registers, NO_CALL);
  step(injection->thread);
  step(injection->thread);
  registers = readRegisters(injection->thread);
  return callResult(&registers);
}

void endInjection(const Injection *injection) {
  restoreSignals(injection);
  patchMemory(injection->thread, programCounter(&injection->registers), injection->code, CALL_SIZE);
  writeRegistersInCall(injection->thread, injection->registers, NO_CALL);
}

Injection beginInjectionInCall(Thread *thread) {
  Injection injection = {.thread = thread, .registers = thread->call};
  blockSignals(&injection);
  answerCall(thread, 0);
  step(thread);
  setProgramCounter(&injection.registers, programCounter(&thread->call) - CALL_SIZE);
  return injection;
}

void endInjectionAndRepeat(const Injection *injection) {
  restoreSignals(injection);
  repeatCall(injection->thread);
}

const char *programName(const Thread *thread) {
  static char name[64];
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/comm", thread->process->pid);
  if (readFile(path, name, sizeof name) < 0) return "a program";
  name[strcspn(name, "\n")] = 0;
  return name;
}
