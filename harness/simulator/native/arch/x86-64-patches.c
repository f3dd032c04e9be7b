#ifdef __x86_64__
#include <emmintrin.h>
#include <string.h>

#include "arch/patches.h"
#include "support/posix.h"

static const unsigned char rdtsc[] = {0x0f, 0x31}, rdtscp[] = {0x0f, 0x01, 0xf9};
static const unsigned char trappedRdtsc[] = {BREAKPOINT, 0x90}, trappedRdtscp[] = {BREAKPOINT, 0x66, 0x90}; // and a no-op
static const unsigned char randomNumber[] = {0x0f, 0xc7}; // `rdrand` or `rdseed`, and a register

void touchCounter(void) {
  __asm__ volatile("rdtsc" ::: "rax", "rdx");
}

/** Like `memmem`, for needles of at least two bytes. musl's version takes 0.1 s on the Node.js binary. */
static const unsigned char *find(const unsigned char *from, const unsigned char *end, const unsigned char *wanted,
                                 size_t size) {
  const __m128i first = _mm_set1_epi8((char)wanted[0]), last = _mm_set1_epi8((char)wanted[size - 1]);
  for (; from + size + sizeof first <= end; from += sizeof first) {
    const __m128i firsts = _mm_cmpeq_epi8(_mm_loadu_si128((const void *)from), first);
    const __m128i lasts = _mm_cmpeq_epi8(_mm_loadu_si128((const void *)(from + size - 1)), last);
    for (int places = _mm_movemask_epi8(_mm_and_si128(firsts, lasts)); places != 0; places &= places - 1) {
      const unsigned char *place = from + __builtin_ctz((unsigned)places);
      if (memcmp(place, wanted, size) == 0) return place;
    }
  }
  return from < end ? memmem(from, (size_t)(end - from), wanted, size) : NULL;
}

/** Compilers shift the counter's upper half shortly after reading it. */
static void findBefore(Patches *patches, const unsigned char *bytes, const unsigned char *shift) {
  for (int back = 2; back <= 12 && shift - back >= bytes; back++) {
    const unsigned char *place = shift - back;
    const bool isSecondForm = back >= 3 && memcmp(place, rdtscp, sizeof rdtscp) == 0;
    if (!isSecondForm && memcmp(place, rdtsc, sizeof rdtsc) != 0) continue;
    addPatch(patches, (u64)(place - bytes), isSecondForm ? trappedRdtscp : trappedRdtsc,
             isSecondForm ? sizeof rdtscp : sizeof rdtsc);
    return;
  }
}

static void searchCounter(Patches *patches, const unsigned char *bytes, size_t size) {
  static const unsigned char shiftUpperHalf[] = {0x48, 0xc1, 0xe2, 0x20}; // shl rdx, 32
  static const unsigned char readAndJumpBack[] = {0x0f, 0x31, 0xeb};      // Go, on CPUs without rdtscp
  const unsigned char *next = bytes, *const end = bytes + size;
  while ((next = find(next, end, shiftUpperHalf, sizeof shiftUpperHalf)) != NULL) {
    findBefore(patches, bytes, next);
    const size_t rest = (size_t)(end - next);
    const unsigned char *far = memmem(next, rest < 48 ? rest : 48, readAndJumpBack, sizeof readAndJumpBack);
    if (far != NULL) addPatch(patches, (u64)(far - bytes), trappedRdtsc, sizeof rdtsc);
    next++;
  }
}

enum { WIDE = 8, HIGH_REGISTER = 1 }; // bits of a REX prefix

static bool isPrefix(unsigned char byte) {
  return (byte & 0xf0) == 0x40;
}

/** The size of an instruction that copies a register to another or to memory, or 0 for any other instruction. */
static int sizeOfMove(const unsigned char *start) {
  const unsigned char *code = start + isPrefix(start[0]);
  const int mode = code[1] >> 6, hasIndex = mode != 3 && (code[1] & 7) == 4, isRelative = mode == 0 && (code[1] & 7) == 5;
  return code[0] != 0x89 ? 0 : isPrefix(start[0]) + 2 + hasIndex + (mode == 1 ? 1 : mode == 2 || isRelative ? 4 : 0);
}

/** Compilers follow it with a test of the carry flag, which indicates success. */
static bool usesCarry(const unsigned char *start) {
  const unsigned char *code = start + isPrefix(start[0]);
  const int condition = code[0] == 0x0f ? code[1] : code[0];
  return (condition & 0x0e) == 0x02 && (code[0] == 0x0f || (condition & 0xf0) == 0x70);
}

static void searchRandom(Patches *patches, const unsigned char *bytes, size_t size) {
  enum { MAX_MOVE = 8, MAX_TEST = 3, INSTRUCTION = 3 };
  const unsigned char *next = bytes, *const end = bytes + size - INSTRUCTION - MAX_MOVE - MAX_TEST;
  while ((next = find(next, end, randomNumber, sizeof randomNumber)) != NULL) {
    const unsigned char *after = next + INSTRUCTION;
    if (next[2] >= 0xf0 && usesCarry(after + sizeOfMove(after)))
      addPatch(patches, (u64)(next - bytes), &(Opcode){BREAKPOINT}, sizeof(Opcode)); // the prefix and the register stay
    next++;
  }
}

Patches findReadings(const unsigned char *code, size_t size, bool includesCounter) {
  Patches patches = {0};
  if (includesCounter) searchCounter(&patches, code, size);
  searchRandom(&patches, code, size);
  return patches;
}

/** The byte before the instruction may also end the previous one, so only the prefixes that assemblers write count. */
static Reading decodeRandom(pid_t tid, u64 breakpoint, unsigned char operand) {
  unsigned char prefix = 0;
  readProcess(tid, breakpoint - 1, &prefix, 1);
  if ((prefix & ~(WIDE | HIGH_REGISTER)) != 0x40) prefix = 0;
  const int target = (operand & 7) + ((prefix & HIGH_REGISTER) != 0 ? 8 : 0);
  return (Reading){.kind = RANDOM_NUMBER, .target = target, .remaining = 2, .isWide = (prefix & WIDE) != 0};
}

/** `code` is what follows the breakpoint. The no-ops need not be skipped. */
static Reading decodeBreakpoint(pid_t tid, u64 breakpoint, const unsigned char code[2]) {
  if (code[0] == randomNumber[1] && code[1] >= 0xf0) return decodeRandom(tid, breakpoint, code[1]);
  const bool isRdtscp = code[0] == trappedRdtscp[1];
  return (Reading){.kind = isRdtscp || code[0] == trappedRdtsc[1] ? COUNTER : NO_READING, .returnsCpu = isRdtscp};
}

Reading decodeReading(pid_t tid, const Registers *registers, int signal) {
  unsigned char code[sizeof rdtscp];
  if (!readProcess(tid, registers->rip, code, signal == SIGTRAP ? 2 : sizeof code)) return (Reading){0};
  if (signal == SIGTRAP) return decodeBreakpoint(tid, breakpointAddress(registers), code);
  if (memcmp(code, rdtscp, sizeof rdtscp) == 0)
    return (Reading){.kind = COUNTER, .remaining = sizeof rdtscp, .returnsCpu = true};
  return (Reading){.kind = memcmp(code, rdtsc, sizeof rdtsc) == 0 ? COUNTER : NO_READING, .remaining = sizeof rdtsc};
}

void completeReading(Registers *registers, Reading reading, u64 value) {
  enum { CARRY = 1, RESULT_FLAGS = 0x8d5 };
  typeof(registers->rax) *const targets[] = {
      &registers->rax, &registers->rcx, &registers->rdx, &registers->rbx, &registers->rsp, &registers->rbp,
      &registers->rsi, &registers->rdi, &registers->r8,  &registers->r9,  &registers->r10, &registers->r11,
      &registers->r12, &registers->r13, &registers->r14, &registers->r15,
  };
  *targets[reading.target] = reading.isWide ? value : (uint32_t)value;
  if (reading.kind == RANDOM_NUMBER)
    registers->eflags = (registers->eflags & ~(u64)RESULT_FLAGS) | CARRY;
  else
    registers->rdx = value >> 32;
  if (reading.returnsCpu) registers->rcx = 0;
  registers->rip += (u64)reading.remaining;
}

void addVdsoJump(Patches *patches, const Elf64_Ehdr *vdso, u64 offset, u64 address) {
  (void)vdso;
  unsigned char jump[12] = {0x48, 0xb8, [10] = 0xff, 0xe0}; // mov rax, address; jmp rax
  memcpy(jump + 2, &address, sizeof address);
  addPatch(patches, offset, jump, sizeof jump);
}
#endif
