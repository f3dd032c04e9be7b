// Changes to a program's machine code: breakpoints in place of the instructions that read the CPU's counter or its random
// number generator, and jumps out of the vDSO. `x86-64-patches.c` and `arm64-patches.c` implement it.
#ifndef ARCH_PATCHES_H
#define ARCH_PATCHES_H

#include "arch/arch.h"

typedef struct {
  u64 offset;
  size_t size;
  unsigned char bytes[16];
} Patch;

typedef struct {
  Patch *all;
  int count;
} Patches;

void addPatch(Patches *patches, u64 offset, const void *bytes, size_t size);

/** Executes the instruction that reads the counter. */
void touchCounter(void);
/** The breakpoints for a piece of code. `includesCounter` is for kernels that cannot trap the counter. */
Patches findReadings(const unsigned char *code, size_t size, bool includesCounter);

typedef enum { NO_READING, COUNTER, COUNTER_FREQUENCY, RANDOM_NUMBER } ReadingKind;

/** An instruction at which a thread has stopped. */
typedef struct {
  ReadingKind kind;
  int target;    // the register's number in the instruction
  int remaining; // bytes from the program counter to the next instruction
  bool returnsCpu;
  bool isWide; // on x86-64: the result has 64 bits instead of 32
} Reading;

/** After a SIGTRAP from one of these breakpoints, or a SIGSEGV from the kernel's trap. */
Reading decodeReading(pid_t tid, const Registers *registers, int signal);
/** Gives the instruction its result, and moves past it. */
void completeReading(Registers *registers, Reading reading, u64 value);

/** Makes the function at this offset of the vDSO jump to an address. `vdso` is the simulator's own copy. */
void addVdsoJump(Patches *patches, const Elf64_Ehdr *vdso, u64 offset, u64 address);

#endif
