// What differs between x86-64 and arm64, apart from the stubs: the registers of a system call, and the encoding of a jump.

#pragma once

#include <errno.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>
#include <sys/user.h>

typedef struct user_regs_struct Registers;

enum { MAX_JUMP_BYTES = 8 };

typedef struct {
  size_t size;
  unsigned char bytes[MAX_JUMP_BYTES];
} Jump;

#if defined(__x86_64__)

#define AUDIT_ARCH 0xc000003e
#define VDSO_PREFIX "__vdso_"
#define GO_USES_VDSO true
#define CALL_NUMBER(registers) ((registers)->orig_rax)
#define CALL_RESULT(registers) ((registers)->rax)
#define STACK_POINTER(registers) ((registers)->rsp)
#define ARGUMENT(registers, index)                                                                                       \
  (*(typeof((registers)->rax) *[]){&(registers)->rdi, &(registers)->rsi, &(registers)->rdx, &(registers)->r10, \
                                   &(registers)->r8, &(registers)->r9}[index])

// At a syscall stop. The kernel presets the result to ENOSYS on entry.
static inline bool isCallEntry(const Registers *registers) { return (int64_t)registers->rax == -ENOSYS; }

// A jump that replaces the start of `function`. `distance` counts from there.
static inline Jump encodeJump(const unsigned char *function, int32_t distance) {
  (void)function;
  Jump jump = {5, {0xe9}};
  distance -= jump.size;
  memcpy(jump.bytes + 1, &distance, sizeof distance);
  return jump;
}

#elif defined(__aarch64__)

#define AUDIT_ARCH 0xc00000b7
#define VDSO_PREFIX "__kernel_"
#define GO_USES_VDSO false // Go 1.19 reads the clock with a system call
#define CALL_NUMBER(registers) ((registers)->regs[8])
#define CALL_RESULT(registers) ((registers)->regs[0]) // also the first argument
#define STACK_POINTER(registers) ((registers)->sp)
#define ARGUMENT(registers, index) ((registers)->regs[index])

// During a syscall stop, the kernel sets x7 to 0 on entry and to 1 on exit.
static inline bool isCallEntry(const Registers *registers) { return registers->regs[7] == 0; }

// With branch target identification, an indirect call must land on `bti c` or `paciasp`.
static inline Jump encodeJump(const unsigned char *function, int32_t distance) {
  const uint32_t btiC = 0xd503245f, paciasp = 0xd503233f, branch = 0x14000000, distanceBits = 0x03ffffff;
  uint32_t first;
  memcpy(&first, function, sizeof first);
  const int pads = first == btiC || first == paciasp;
  const uint32_t code[] = {btiC, branch | ((distance / 4 - pads) & distanceBits)};
  Jump jump = {(pads + 1) * sizeof first, {0}};
  memcpy(jump.bytes, code + 1 - pads, jump.size);
  return jump;
}

#else
#error "faultline-clock supports only x86-64 and arm64"
#endif
