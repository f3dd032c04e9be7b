#ifdef __aarch64__
#include <string.h>
#include <sys/ptrace.h>
#include <sys/uio.h>

#include "arch/arch.h"
#include "support/posix.h"

// Register numbers. In an instruction, 31 means the stack pointer as an address, and zero as a value.
enum { CALL_NUMBER = 8, GOROUTINE = 28, FRAME_POINTER = 29, LINK = 30, SP_OR_ZERO = 31 };
// From the kernel's headers, which are newer than some C libraries.
enum { SCALABLE_VECTORS = 0x405, ADDRESS_KEYS = 0x407, GENERIC_KEY = 0x408, ENABLED_KEYS = 0x40a, HAS_RNDR = 1 << 16 };
#define IS_STEPPING (1ull << 21) // in PSTATE; the kernel ignores a tracer's changes to it
#define ADDRESS_TAG (0xffull << 56)

static bool storeSet(pid_t tid, long set, const void *values, size_t size) {
  return ptrace(PTRACE_SETREGSET, tid, set, &(struct iovec){(void *)(uintptr_t)values, size}) == 0;
}

bool loadRegisters(pid_t tid, Registers *registers) {
  if (ptrace(PTRACE_GETREGSET, tid, (long)NT_PRSTATUS, &(struct iovec){registers, sizeof *registers}) != 0) return false;
  registers->pstate &= ~IS_STEPPING;
  return true;
}

bool storeRegisters(pid_t tid, const Registers *registers) {
  return storeSet(tid, NT_PRSTATUS, registers, sizeof *registers);
}

bool storeRegistersInCall(pid_t tid, Registers registers, long number) {
  return storeRegisters(tid, &registers) && storeSet(tid, NT_ARM_SYSTEM_CALL, &(int){(int)number}, sizeof(int));
}

// Where SVE exists, its set also holds the shorter vector registers.
size_t loadVectorRegisters(pid_t tid, void *to, size_t size) {
  struct iovec set = {to, size};
  const bool isRead = ptrace(PTRACE_GETREGSET, tid, (long)SCALABLE_VECTORS, &set) == 0 ||
                      ptrace(PTRACE_GETREGSET, tid, (long)NT_FPREGSET, &set) == 0;
  return isRead ? set.iov_len : 0;
}

u64 programCounter(const Registers *registers) {
  return registers->pc;
}

void setProgramCounter(Registers *registers, u64 address) {
  registers->pc = address;
}

u64 stackPointer(const Registers *registers) {
  return registers->sp;
}

u64 framePointer(const Registers *registers) {
  return registers->regs[FRAME_POINTER];
}

u64 callerAddress(pid_t tid, const Registers *registers) {
  (void)tid;
  return registers->regs[LINK];
}

u64 currentGoroutine(pid_t tid, const Registers *registers) {
  (void)tid;
  return registers->regs[GOROUTINE];
}

SystemCall callIn(const Registers *registers) {
  SystemCall call = {.number = (int)registers->regs[CALL_NUMBER]};
  memcpy(&call.arguments, registers->regs, sizeof call.arguments);
  return call;
}

void setCallArguments(Registers *registers, Arguments arguments) {
  memcpy(registers->regs, &arguments, sizeof arguments);
}

void setCallNumber(Registers *registers, long number) {
  registers->regs[CALL_NUMBER] = (u64)number;
}

long callResult(const Registers *registers) {
  return (long)registers->regs[0];
}

void setCallResult(Registers *registers, long result) {
  registers->regs[0] = (u64)result;
}

u64 breakpointAddress(const Registers *registers) {
  return registers->pc;
}

bool isBreakpoint(Opcode opcode) {
  return (opcode & 0xffe0001f) == BREAKPOINT; // with any operand
}

// SI_USER without a sender: over a system call that the kernel answers.
bool isEndOfStep(const siginfo_t *cause) {
  return cause->si_code == TRAP_TRACE || (cause->si_code == SI_USER && cause->si_pid == 0);
}

bool savedStepFlag(const Registers *registers) {
  (void)registers;
  return false;
}

static u64 valueOf(const Registers *registers, unsigned number) {
  return number == SP_OR_ZERO ? 0 : registers->regs[number];
}

// Each step clears the exclusive monitor, so a store-exclusive would fail forever and its retry loop would look like a spin
// loop. No other thread has run since the matching load, so the store may succeed.
bool emulateUnsteppable(pid_t tid) {
  Registers registers;
  Opcode opcode;
  if (!loadRegisters(tid, &registers) || !readProcess(tid, registers.pc, &opcode, sizeof opcode)) return false;
  const bool isSingle = (opcode & 0x3fe00000) == 0x08000000, isPair = (opcode & 0xbfe00000) == 0x88200000;
  if (!isSingle && !isPair) return false;
  const unsigned status = opcode >> 16 & 31, base = opcode >> 5 & 31, size = 1u << (opcode >> 30);
  const u64 first = valueOf(&registers, opcode & 31), second = valueOf(&registers, opcode >> 10 & 31);
  const u64 address = (base == SP_OR_ZERO ? registers.sp : registers.regs[base]) & ~ADDRESS_TAG;
  unsigned char bytes[2 * sizeof(u64)];
  memcpy(bytes, &first, size);
  memcpy(bytes + size, &second, size);
  if (!writeProcess(tid, address, bytes, isPair ? 2 * size : size)) return false;
  if (status != SP_OR_ZERO) registers.regs[status] = 0;
  registers.pc += sizeof opcode;
  return storeRegisters(tid, &registers);
}

// Pointer authentication signs return addresses with random keys. It is turned off where the kernel allows that (5.13), which
// also keeps stacks readable. Each request fails on a CPU without the feature.
void resetRandomCpuState(pid_t tid) {
  static const __uint128_t keys[4] = {1, 2, 3, 4};
  storeSet(tid, ADDRESS_KEYS, keys, sizeof keys);
  storeSet(tid, GENERIC_KEY, keys, sizeof *keys);
  storeSet(tid, ENABLED_KEYS, &(long){0}, sizeof(long));
}

// RNDR cannot be trapped, and code that is generated at run time is not patched.
u64 withoutRandomFeatures(u64 type, u64 value) {
  return type == AT_HWCAP2 ? value & ~(u64)HAS_RNDR : value;
}
#endif
