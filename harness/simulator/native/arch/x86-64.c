#ifdef __x86_64__
#include <sys/ptrace.h>
#include <sys/uio.h>

#include "arch/arch.h"
#include "support/posix.h"

bool loadRegisters(pid_t tid, Registers *registers) {
  return ptrace(PTRACE_GETREGS, tid, 0, registers) == 0;
}

bool storeRegisters(pid_t tid, const Registers *registers) {
  return ptrace(PTRACE_SETREGS, tid, 0, registers) == 0;
}

bool storeRegistersInCall(pid_t tid, Registers registers, long number) {
  registers.orig_rax = (u64)number;
  return storeRegisters(tid, &registers);
}

size_t loadVectorRegisters(pid_t tid, void *to, size_t size) {
  struct iovec set = {to, size};
  const bool isRead = ptrace(PTRACE_GETREGSET, tid, (long)NT_X86_XSTATE, &set) == 0 ||
                      ptrace(PTRACE_GETREGSET, tid, (long)NT_FPREGSET, &set) == 0;
  return isRead ? set.iov_len : 0;
}

u64 programCounter(const Registers *registers) {
  return registers->rip;
}

void setProgramCounter(Registers *registers, u64 address) {
  registers->rip = address;
}

u64 stackPointer(const Registers *registers) {
  return registers->rsp;
}

u64 framePointer(const Registers *registers) {
  return registers->rbp;
}

static u64 wordAt(pid_t tid, u64 address) {
  u64 word;
  return readProcess(tid, address, &word, sizeof word) ? word : 0;
}

u64 callerAddress(pid_t tid, const Registers *registers) {
  return wordAt(tid, registers->rsp);
}

// Go keeps it in the thread's last word of TLS.
u64 currentGoroutine(pid_t tid, const Registers *registers) {
  return wordAt(tid, registers->fs_base - sizeof(u64));
}

SystemCall callIn(const Registers *registers) {
  return (SystemCall){(long)registers->orig_rax,
                      {{registers->rdi, registers->rsi, registers->rdx, registers->r10, registers->r8, registers->r9}}};
}

void setCallArguments(Registers *registers, Arguments arguments) {
  registers->rdi = arguments.at[0];
  registers->rsi = arguments.at[1];
  registers->rdx = arguments.at[2];
  registers->r10 = arguments.at[3];
  registers->r8 = arguments.at[4];
  registers->r9 = arguments.at[5];
}

void setCallNumber(Registers *registers, long number) {
  registers->rax = (u64)number;
}

long callResult(const Registers *registers) {
  return (long)registers->rax;
}

void setCallResult(Registers *registers, long result) {
  registers->rax = (u64)result;
}

u64 breakpointAddress(const Registers *registers) {
  return registers->rip - sizeof(Opcode);
}

bool isBreakpoint(Opcode opcode) {
  return opcode == BREAKPOINT;
}

// TRAP_BRKPT: over a system call that the kernel answers. A breakpoint has another code.
bool isEndOfStep(const siginfo_t *cause) {
  return cause->si_code == TRAP_TRACE || cause->si_code == TRAP_BRKPT;
}

// `syscall` copies the flags to r11.
bool savedStepFlag(const Registers *registers) {
  return (long)registers->orig_rax >= 0;
}

// The flag for single steps would outlive them, and end the process with SIGTRAP: `pushf` saves it, and after `popf` the kernel
// takes it for the program's own. ptrace hides the flag.
bool emulateUnsteppable(pid_t tid) {
  enum { PUSHF = 0x9c, POPF = 0x9d };
  Registers registers;
  unsigned char opcode;
  if (!loadRegisters(tid, &registers) || !readProcess(tid, registers.rip, &opcode, sizeof opcode)) return false;
  if (opcode == PUSHF) {
    registers.rsp -= sizeof registers.eflags;
    if (!writeProcess(tid, registers.rsp, &registers.eflags, sizeof registers.eflags)) return false;
  } else if (opcode == POPF) {
    if (!readProcess(tid, registers.rsp, &registers.eflags, sizeof registers.eflags)) return false;
    registers.rsp += sizeof registers.eflags;
  } else {
    return false;
  }
  registers.rip += sizeof opcode;
  return storeRegisters(tid, &registers);
}

void resetRandomCpuState(pid_t tid) {
  (void)tid;
}

// Programs ask the CPU itself for its features.
u64 withoutRandomFeatures(u64 type, u64 value) {
  (void)type;
  return value;
}
#endif
