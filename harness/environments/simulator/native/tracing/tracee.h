// Reaches into a program that has stopped: its memory, its descriptors, and the system call that it has made.
#ifndef TRACING_TRACEE_H
#define TRACING_TRACEE_H

#include <stddef.h>

#include "scheduler/thread.h"

/** The six arguments of a system call. */
typedef struct {
  u64 at[6];
} Arguments;

static inline Arguments argumentsOf(const Thread *thread) {
  const Registers *call = &thread->call;
  return (Arguments){{call->rdi, call->rsi, call->rdx, call->r10, call->r8, call->r9}};
}

static inline long callNumber(const Thread *thread) {
  return (long)thread->call.orig_rax;
}

/**
 * Declares `args`, a copy of the call's arguments under the given names: `ARGUMENTS(thread, descriptor, buffer, size)`.
 * `args.all` can be passed to `changeCall`.
 */
#define ARGUMENTS(thread, ...) \
  union {                      \
    struct {                   \
      u64 __VA_ARGS__;         \
    };                         \
    Arguments all;             \
  } args = {.all = argumentsOf(thread)}

/** As waitpid, which the simulator's own timer interrupts. */
pid_t awaitStop(pid_t pid, int *status);

bool readMemory(const Thread *thread, u64 from, void *to, size_t size);
bool writeMemory(const Thread *thread, u64 to, const void *from, size_t size);
/** A text that ends with 0. False: it is longer, or not there. */
bool readText(const Thread *thread, u64 from, char *to, size_t size);
/** Writes memory that the program itself cannot write. */
void patchMemory(const Thread *thread, u64 to, const void *from, size_t size);
/** Space below the stack, for what a changed call points to. `size` up to 4096. */
u64 scratchMemory(const Thread *thread, const void *from, size_t size);

/** A copy of the program's descriptor, to be closed; -1: it has none of that number. */
int borrowDescriptor(const Thread *thread, int descriptor);
/** For the symbolic links of /proc. False: there is no such link. */
bool readLink(const char *link, char *to, size_t size);
/** For a descriptor that is closed at the end of its block. */
#define CLOSED_AT_END __attribute__((cleanup(closeDescriptor))) const int
void closeDescriptor(const int *descriptor);
/** Closes those that were borrowed for a wait. */
void returnBorrowed(Thread *thread);

// Three ways to handle a call. At the stop it has not happened yet.
/** The kernel skips it, and it returns `result`. */
void answerCall(Thread *thread, long result);
/** The kernel does another one. Then the old registers are put back, and `finish` runs, if given. */
void changeCall(Thread *thread, long number, Arguments arguments, void (*finish)(Thread *, long result));
/** The kernel does it, and `finish` runs. */
void finishCall(Thread *thread, void (*finish)(Thread *, long result));
/**
 * `begin` runs at the thread's next turn, right before the kernel executes the call. Other threads may run before it,
 * but none runs between `begin`, the call and its `finish`.
 */
void beginCall(Thread *thread, void (*begin)(Thread *));
/** At the stop after the call: restores its arguments and runs `finish`. */
void endCall(Thread *thread);
/** For `finish`: the call returns this instead. */
void setResult(const Thread *thread, long result);
/** The thread makes it once more, after signals that are pending. */
void repeatCall(Thread *thread);

Registers readRegisters(const Thread *thread);
void writeRegisters(const Thread *thread, const Registers *registers);

/** System calls that the simulator makes in the name of a process. */
typedef struct {
  Thread *thread;
  Registers registers;
  unsigned char code[2];
  u64 signalMask;
} Injection;
/** At the end of `exec`, before the first instruction. */
Injection beginInjection(Thread *thread);
long injectCall(const Injection *injection, long number, u64 a, u64 b, u64 c, u64 d, u64 e, u64 f);
void endInjection(const Injection *injection);
/** At the stop of a call, which the thread makes again after `endInjectionAndRepeat`. */
Injection beginInjectionInCall(Thread *thread);
void endInjectionAndRepeat(const Injection *injection);

/** The name of the program that the thread runs, valid until the next call. */
const char *programName(const Thread *thread);
/** The whole file as text; -1: it cannot be read. */
int readFile(const char *path, char *to, int size);

#endif
