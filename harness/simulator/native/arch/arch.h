// What differs between x86-64 and arm64: registers, the system call convention and breakpoints. `x86-64.c` and `arm64.c`
// implement it. No code outside this directory names a register or encodes an instruction.
#ifndef ARCH_ARCH_H
#define ARCH_ARCH_H

#include <elf.h>
#include <signal.h>
#include <stdbool.h>
#include <sys/types.h>
#include <sys/user.h>

#include "support/random.h"

#if defined(__x86_64__)
#define ARCHITECTURE "x86_64" // as in uname
#define ELF_MACHINE EM_X86_64
#define MAX_PAGE_SIZE 4096
#define UNUSED_ADDRESS 0x10000000000ull // where no runtime maps memory
#define CPU_MODEL_FIELD "model name"    // in /proc/cpuinfo
#define CPU_FEATURES_FIELD "flags"
#define CLONE_CHILD_TID_INDEX 3 // among the arguments of `clone`
/** The part of an instruction that a breakpoint replaces. Instructions are aligned to its size. */
typedef uint8_t Opcode;
#define BREAKPOINT 0xcc
#define CALL_INSTRUCTION "\x0f\x05"
#define CALL_WITHOUT_ARGUMENTS(number) __asm__ volatile("syscall" : "+a"((long){number}) : : "rcx", "r11", "memory")
static inline __attribute__((always_inline)) long callWithTwoArguments(long number, long first, long second) {
  __asm__ volatile("syscall" : "+a"(number) : "D"(first), "S"(second) : "rcx", "r11", "memory");
  return number;
}
#elif defined(__aarch64__)
#define ARCHITECTURE "aarch64"
#define ELF_MACHINE EM_AARCH64
#define MAX_PAGE_SIZE 65536
#define UNUSED_ADDRESS 0x3f00000000ull // below Go's heap; some kernels have only 39 address bits
#define CPU_MODEL_FIELD "CPU part"
#define CPU_FEATURES_FIELD "Features"
#define CLONE_CHILD_TID_INDEX 4
typedef uint32_t Opcode;
#define BREAKPOINT 0xd4200000u // brk #0
#define CALL_INSTRUCTION "\x01\x00\x00\xd4"
#define CALL_WITHOUT_ARGUMENTS(number) __asm__ volatile("mov x8, %0; svc 0" : : "i"(number) : "x0", "x8", "memory")
static inline __attribute__((always_inline)) long callWithTwoArguments(long number, long first, long second) {
  register long x8 __asm__("x8") = number, x0 __asm__("x0") = first, x1 __asm__("x1") = second;
  __asm__ volatile("svc 0" : "+r"(x0) : "r"(x8), "r"(x1) : "memory");
  return x0;
}
#else
#error "the simulator supports only x86-64 and arm64"
#endif

enum { CALL_SIZE = sizeof CALL_INSTRUCTION - 1, NO_CALL = -1 };

typedef struct user_regs_struct Registers;

/** The six arguments of a system call. */
typedef struct {
  u64 at[6];
} Arguments;

typedef struct {
  long number;
  Arguments arguments;
} SystemCall;

// These three return false and set errno on failure.
bool loadRegisters(pid_t tid, Registers *registers);
bool storeRegisters(pid_t tid, const Registers *registers);
/** Also sets which call the thread is in. With NO_CALL, the kernel neither executes nor restarts one. */
bool storeRegistersInCall(pid_t tid, Registers registers, long number);

/** Reads the floating-point and vector registers, in a form that serves only to compare them. Returns its size. */
size_t loadVectorRegisters(pid_t tid, void *to, size_t size);

u64 programCounter(const Registers *registers);
void setProgramCounter(Registers *registers, u64 address);
u64 stackPointer(const Registers *registers);
u64 framePointer(const Registers *registers);
/** The return address, at the first instruction of a function. Returns 0 if it is unreadable. */
u64 callerAddress(pid_t tid, const Registers *registers);
/** Identifies the goroutine that a thread of a Go program is running. Returns 0 if it is unreadable. */
u64 currentGoroutine(pid_t tid, const Registers *registers);

/** Valid only before the kernel executes the call: on arm64, the result replaces the first argument. */
SystemCall callIn(const Registers *registers);
void setCallArguments(Registers *registers, Arguments arguments);
/** Sets the number that the next CALL_INSTRUCTION uses. */
void setCallNumber(Registers *registers, long number);
long callResult(const Registers *registers);
void setCallResult(Registers *registers, long result);

/** After a SIGTRAP: the address of the breakpoint, if one caused it. To resume there, pass it to `setProgramCounter`. */
u64 breakpointAddress(const Registers *registers);
/** Whether the instruction raises SIGTRAP: BREAKPOINT, the program's own breakpoint, or one of `arch/patches.h`. */
bool isBreakpoint(Opcode opcode);

/** Whether a SIGTRAP reports the end of a single step. */
bool isEndOfStep(const siginfo_t *cause);
/** After a single step: whether it was over a system call that has left the flag for single steps in a register. */
bool savedStepFlag(const Registers *registers);
/** Executes the thread's next instruction in its place if a single step would change its result. Returns whether it did. */
bool emulateUnsteppable(pid_t tid);

/** Call this after `exec`. Replaces the CPU state that the kernel has chosen at random. */
void resetRandomCpuState(pid_t tid);
/** The value of an entry in the auxiliary vector, without the CPU features that a deterministic program must not use. */
u64 withoutRandomFeatures(u64 type, u64 value);

#endif
