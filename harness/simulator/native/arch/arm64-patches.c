#ifdef __aarch64__
#include <string.h>
#include <unistd.h>

#include "arch/patches.h"
#include "support/posix.h"

// `mrs` with each of these system registers. The lowest five bits name the target register.
#define CNTFRQ 0xd53be000u
#define CNTVCT 0xd53be040u
#define CNTVCTSS 0xd53be0c0u
#define RNDR 0xd53b2400u
#define RNDRRS 0xd53b2420u
enum { TARGET = 31, ZERO_REGISTER = 31 };
/** The operand of a breakpoint is MARK, the kind of the reading and its target. */
enum { OPERAND_SHIFT = 5, MARK = 0xfa00, KIND_SHIFT = 5, KIND = 3 };
#define CONDITION_FLAGS (0xfull << 28)

#define BTI_C 0xd503245fu
#define PACIASP 0xd503233fu
#define BRANCH 0x14000000u
#define BRANCH_DISTANCE 0x03ffffffu

void touchCounter(void) {
  __asm__ volatile("mrs x9, cntvct_el0" ::: "x9");
}

static ReadingKind kindOf(Opcode opcode) {
  switch (opcode & ~(Opcode)TARGET) {
    case CNTVCT:
    case CNTVCTSS: return COUNTER;
    case CNTFRQ: return COUNTER_FREQUENCY;
    case RNDR:
    case RNDRRS: return RANDOM_NUMBER;
    default: return NO_READING;
  }
}

static Opcode breakpointFor(ReadingKind kind, Opcode target) {
  return BREAKPOINT | (MARK | kind << KIND_SHIFT | target) << OPERAND_SHIFT;
}

Patches findReadings(const unsigned char *code, size_t size, bool includesCounter) {
  Patches patches = {0};
  for (size_t offset = 0; offset + sizeof(Opcode) <= size; offset += sizeof(Opcode)) {
    Opcode opcode;
    memcpy(&opcode, code + offset, sizeof opcode);
    if (opcode >> 16 != CNTVCT >> 16) continue;
    const ReadingKind kind = kindOf(opcode);
    if (kind == NO_READING || (kind != RANDOM_NUMBER && !includesCounter)) continue;
    addPatch(&patches, offset, &(Opcode){breakpointFor(kind, opcode & TARGET)}, sizeof opcode);
  }
  return patches;
}

Reading decodeReading(pid_t tid, const Registers *registers, int signal) {
  Opcode opcode;
  if (!readProcess(tid, registers->pc, &opcode, sizeof opcode)) return (Reading){0};
  if (signal == SIGSEGV) return (Reading){.kind = kindOf(opcode), .target = opcode & TARGET, .remaining = sizeof opcode};
  const Opcode operand = opcode >> OPERAND_SHIFT;
  const Reading reading = {.kind = operand >> KIND_SHIFT & KIND, .target = operand & TARGET, .remaining = sizeof opcode};
  return opcode == breakpointFor(reading.kind, operand & TARGET) ? reading : (Reading){0};
}

void completeReading(Registers *registers, Reading reading, u64 value) {
  if (reading.target != ZERO_REGISTER) registers->regs[reading.target] = value;
  if (reading.kind == RANDOM_NUMBER) registers->pstate &= ~CONDITION_FLAGS; // success
  registers->pc += (u64)reading.remaining;
}

// A function may be a single instruction, so it only branches to a trampoline. These lie at the end of the vDSO's last page, which
// holds padding, or else section headers that are not needed at run time.
void addVdsoJump(Patches *patches, const Elf64_Ehdr *vdso, u64 offset, u64 address) {
  const struct {
    Opcode load, jump; // ldr x16, address; br x16
    u64 address;
  } trampoline = {0x58000050, 0xd61f0200, address};
  const u64 page = (u64)getpagesize(), used = vdso->e_shoff + vdso->e_shnum * sizeof(Elf64_Shdr);
  const u64 place = (used + page - 1) / page * page - (u64)(patches->count / 2 + 1) * sizeof trampoline;
  // With branch target identification, an indirect call must land on one of these two.
  const Opcode first = *(const Opcode *)((const char *)vdso + offset);
  const size_t padSize = first == BTI_C || first == PACIASP ? sizeof first : 0;
  const Opcode entry[2] = {BTI_C, BRANCH | ((place - offset - padSize) / sizeof first & BRANCH_DISTANCE)};
  addPatch(patches, place, &trampoline, sizeof trampoline);
  addPatch(patches, offset, padSize > 0 ? entry : entry + 1, padSize + sizeof first);
}
#endif
