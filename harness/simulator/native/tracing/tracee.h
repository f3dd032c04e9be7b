// Access to a stopped tracee: its memory, its descriptors and its current system call.
#ifndef TRACING_TRACEE_H
#define TRACING_TRACEE_H

#include <stddef.h>

#include "arch/legacy-calls.h"
#include "cluster/thread.h"

// The current call as handlers see it: `open` appears as `openat`, and so on.
static inline Arguments argumentsOf(const Thread *thread) {
  return modernForm(callIn(&thread->call)).arguments;
}

static inline long callNumber(const Thread *thread) {
  return modernForm(callIn(&thread->call)).number;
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

bool readMemory(const Thread *thread, u64 from, void *to, size_t size);
bool writeMemory(const Thread *thread, u64 to, const void *from, size_t size);
/** Reads a NUL-terminated string. Returns false if it is too long or unreadable. */
bool readText(const Thread *thread, u64 from, char *to, size_t size);
/** Writes memory, even if it is read-only for the tracee. */
void patchMemory(const Thread *thread, u64 to, const void *from, size_t size);
/** Copies up to 4096 bytes below the stack pointer, for use as an argument of a rewritten call. */
u64 scratchMemory(const Thread *thread, const void *from, size_t size);

/** Duplicates one of the tracee's descriptors; the caller closes it. Returns -1 if it does not exist. */
int borrowDescriptor(const Thread *thread, int descriptor);
/** Closes the descriptors that were borrowed for a wait. */
void returnBorrowed(Thread *thread);

// Ways to handle a trapped call, which the kernel has not executed yet.
/** Skips the call, and makes it return `result`. */
void answerCall(Thread *thread, long result);
/** Executes a different call instead, then restores the registers and runs `finish`, if given. */
void changeCall(Thread *thread, long number, Arguments arguments, void (*finish)(Thread *, long result));
/** Lets the kernel execute the call, then runs `finish`. */
void finishCall(Thread *thread, void (*finish)(Thread *, long result));
/**
 * `begin` runs at the thread's next turn, right before the kernel executes the call. Other threads may run before it,
 * but none runs between `begin`, the call and its `finish`.
 */
void beginCall(Thread *thread, void (*begin)(Thread *));
/** At the stop after the call: restores its arguments and runs `finish`. */
void endCall(Thread *thread);
/** Overrides the call's return value. Use it inside `finish`. */
void setResult(const Thread *thread, long result);
/** Restarts the call, after any pending signals are handled. */
void repeatCall(Thread *thread);
/** Like `repeatCall`, for a call that no handler has seen. `registers` are those at its trap. */
void rewindCall(const Thread *thread, Registers registers);

Registers readRegisters(const Thread *thread);
void writeRegisters(const Thread *thread, const Registers *registers);

/** System calls that the simulator injects into a process. */
typedef struct {
  Thread *thread;
  Registers registers;
  unsigned char code[CALL_SIZE];
  u64 signalMask;
} Injection;
/** Call this at the end of `exec`, before the first instruction. */
Injection beginInjection(Thread *thread);
long injectCall(const Injection *injection, long number, u64 a, u64 b, u64 c, u64 d, u64 e, u64 f);
void endInjection(const Injection *injection);
/** Call this at a trapped call, which is restarted after `endInjectionAndRepeat`. */
Injection beginInjectionInCall(Thread *thread);
void endInjectionAndRepeat(const Injection *injection);

/** The name of the thread's executable, valid until the next call. */
const char *programName(const Thread *thread);
#endif
