#include "syscalls/instructions.h"

#include <emmintrin.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "blocking/allowance.h"
#include "coverage/coverage.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/binaries.h"
#include "tracing/tracee.h"

enum { TRAPPED = 7 };
#define COST_OF_READING 20ull

static bool isTrapped;

static void exitTrapped(int signal) {
  (void)signal;
  _exit(TRAPPED);
}

void tryCounter(void) {
  int status = 0;
  const pid_t child = fork();
  if (child < 0) failCall("fork");
  if (child == 0) {
    signal(SIGSEGV, exitTrapped);
    trapCounter();
    __asm__ volatile("rdtsc" ::: "rax", "rdx");
    _exit(0);
  }
  awaitStop(child, &status);
  isTrapped = WIFEXITED(status) && WEXITSTATUS(status) == TRAPPED;
}

void trapCounter(void) {
  prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
}

static const unsigned char rdtsc[] = {0x0f, 0x31}, rdtscp[] = {0x0f, 0x01, 0xf9};
static const unsigned char randomNumber[] = {0x0f, 0xc7}; // and a register

/** An instruction in a file, by its place in a piece of code. */
typedef struct {
  u64 offset;
  enum { RDTSC, RDTSCP, RANDOM } kind;
} Reading;

/** Caches what was found in a code segment, since the same binaries are started repeatedly. */
typedef struct Code {
  struct stat file;
  u64 offset, size;
  Reading *readings;
  int count;
  struct Code *next;
} Code;
static Code *searched;

static void addReading(Code *code, u64 offset, int kind) {
  code->readings = grow(code->readings, code->count, sizeof *code->readings);
  code->readings[code->count++] = (Reading){offset, kind};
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
static void findBefore(Code *code, const unsigned char *bytes, const unsigned char *shift) {
  for (int back = 2; back <= 12 && shift - back >= bytes; back++) {
    const unsigned char *place = shift - back;
    const bool isSecondForm = back >= 3 && memcmp(place, rdtscp, sizeof rdtscp) == 0;
    if (!isSecondForm && memcmp(place, rdtsc, sizeof rdtsc) != 0) continue;
    addReading(code, (u64)(place - bytes), isSecondForm ? RDTSCP : RDTSC);
    return;
  }
}

static void searchCounter(Code *code, const unsigned char *bytes, size_t size) {
  static const unsigned char shiftUpperHalf[] = {0x48, 0xc1, 0xe2, 0x20}; // shl rdx, 32
  static const unsigned char readAndJumpBack[] = {0x0f, 0x31, 0xeb};      // Go, on CPUs without rdtscp
  const unsigned char *next = bytes, *const end = bytes + size;
  while ((next = find(next, end, shiftUpperHalf, sizeof shiftUpperHalf)) != NULL) {
    findBefore(code, bytes, next);
    const size_t rest = (size_t)(end - next);
    const unsigned char *far = memmem(next, rest < 48 ? rest : 48, readAndJumpBack, sizeof readAndJumpBack);
    if (far != NULL) addReading(code, (u64)(far - bytes), RDTSC);
    next++;
  }
}

/** The size of an instruction that stores a register to memory, or 0 for any other instruction. */
static int sizeOfStore(const unsigned char *code) {
  const int mode = code[1] >> 6, hasIndex = (code[1] & 7) == 4;
  return code[0] != 0x89 ? 0 : 2 + hasIndex + (mode == 1 ? 1 : mode == 2 ? 4 : 0);
}

/** Compilers follow it with a test of the carry flag, which indicates success. */
static bool usesCarry(const unsigned char *code) {
  const int condition = code[0] == 0x0f ? code[1] : code[0];
  return (condition & 0x0e) == 0x02 && (code[0] == 0x0f || (condition & 0xf0) == 0x70);
}

static void searchRandom(Code *code, const unsigned char *bytes, size_t size) {
  enum { MAX_STORE = 7, INSTRUCTION = 3 };
  const unsigned char *next = bytes, *const end = bytes + size - INSTRUCTION - MAX_STORE - 2;
  while ((next = find(next, end, randomNumber, sizeof randomNumber)) != NULL) {
    const unsigned char *after = next + INSTRUCTION;
    const bool hasPrefix = next > bytes && (next[-1] & 0xf0) == 0x40; // for 64 bits, which only assembler code uses
    if (next[2] >= 0xf0 && !hasPrefix && usesCarry(after + sizeOfStore(after)))
      addReading(code, (u64)(next - bytes), RANDOM);
    next++;
  }
}

static bool isSameFile(const struct stat *a, const struct stat *b) {
  return a->st_dev == b->st_dev && a->st_ino == b->st_ino && a->st_size == b->st_size &&
         a->st_mtim.tv_sec == b->st_mtim.tv_sec && a->st_mtim.tv_nsec == b->st_mtim.tv_nsec;
}

static const Code *codeOf(int memory, const struct stat *file, u64 start, u64 offset, u64 size) {
  for (Code *code = searched; code != NULL; code = code->next)
    if (code->offset == offset && code->size == size && isSameFile(&code->file, file)) return code;
  Code *code = allocate(sizeof *code);
  *code = (Code){.file = *file, .offset = offset, .size = size, .next = searched};
  unsigned char *bytes = allocate(size);
  madvise((void *)((uintptr_t)bytes & ~4095ul), size, MADV_HUGEPAGE); // saves thousands of page faults
  const ssize_t length = pread(memory, bytes, size, (off_t)start);
  if (length > 0 && !isTrapped) searchCounter(code, bytes, (size_t)length);
  if (length > 0) searchRandom(code, bytes, (size_t)length);
  free(bytes);
  return searched = code;
}

/** `file` and `offset`: what is mapped at `start`. */
static void patchRange(const Thread *thread, const struct stat *file, u64 start, u64 offset, u64 size) {
  // Of the third, the bytes that name the register stay.
  static const struct {
    size_t size;
    unsigned char bytes[3];
  } breakpoints[] = {[RDTSC] = {2, {0xcc, 0x90}}, [RDTSCP] = {3, {0xcc, 0x66, 0x90}}, [RANDOM] = {1, {0xcc}}};
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/mem", thread->tid);
  const int memory = open(path, O_RDWR | O_CLOEXEC);
  if (memory < 0) failCall(path);
  const Code *code = codeOf(memory, file, start, offset, size);
  for (int i = 0; i < code->count; i++) {
    const size_t length = breakpoints[code->readings[i].kind].size;
    const off_t at = (off_t)(start + code->readings[i].offset);
    if (pwrite(memory, breakpoints[code->readings[i].kind].bytes, length, at) != (ssize_t)length)
      failCall("replace an instruction");
  }
  close(memory);
}

void patchProgram(const Thread *thread) {
  char path[64], line[4608], rights[8];
  struct stat program;
  snprintf(path, sizeof path, "/proc/%d/exe", thread->tid);
  if (stat(path, &program) != 0) failCall(path);
  snprintf(path, sizeof path, "/proc/%d/maps", thread->tid);
  FILE *maps = fopen(path, "re");
  if (maps == NULL) failCall(path);
  unsigned long start, end, offset, inode;
  while (fgets(line, sizeof line, maps) != NULL) {
    if (sscanf(line, "%lx-%lx %7s %lx %*s %lu", &start, &end, rights, &offset, &inode) != 5) continue;
    if (rights[2] == 'x' && inode == program.st_ino) patchRange(thread, &program, start, offset, end - start);
  }
  fclose(maps);
}

static void finishMmap(Thread *thread, long result) {
  ARGUMENTS(thread, address, size, protection, flags, descriptor, offset);
  struct stat file;
  CLOSED_AT_END descriptor = result > 0 ? borrowDescriptor(thread, (int)args.descriptor) : -1;
  if (descriptor < 0 || fstat(descriptor, &file) != 0) return;
  char link[64];
  snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
  noteBinary(thread, link);
  patchRange(thread, &file, (u64)result, args.offset, args.size);
  if ((args.flags & MAP_SHARED) == 0) setLibraryBreakpoints(thread, descriptor, args.offset, (u64)result, args.size);
}

void patchMapped(Thread *thread) {
  ARGUMENTS(thread, address, size, protection, flags, descriptor);
  if ((int)args.descriptor >= 0) finishCall(thread, finishMmap);
}

/** `code`: what is left of the instruction. */
static void answerRandomNumber(const Thread *thread, Registers *registers, const unsigned char *code) {
  enum { CARRY = 1, RESULT_FLAGS = 0x8d5 };
  typeof(registers->rax) *const targets[] = {
      &registers->rax, &registers->rcx, &registers->rdx, &registers->rbx,
      &registers->rsp, &registers->rbp, &registers->rsi, &registers->rdi,
  };
  *targets[code[1] & 7] = (uint32_t)drawFrom(entropyOf(thread));
  registers->eflags = (registers->eflags & ~(u64)RESULT_FLAGS) | CARRY;
  registers->rip += 2;
  writeRegisters(thread, registers);
}

bool answerInstruction(Thread *thread, int signal) {
  Registers registers = readRegisters(thread);
  unsigned char code[3] = {0};
  bool isSecondForm; // it also returns the CPU number
  if (signal == SIGTRAP) {
    if (!readMemory(thread, registers.rip, code, 2)) return false;
    if (code[0] == randomNumber[1] && code[1] >= 0xf0) {
      answerRandomNumber(thread, &registers, code);
      return true;
    }
    if (code[0] != 0x90 && code[0] != 0x66) return false;
    isSecondForm = code[0] == 0x66;
  } else {
    if (!readMemory(thread, registers.rip, code, sizeof code)) return false;
    isSecondForm = memcmp(code, rdtscp, sizeof rdtscp) == 0;
    if (!isSecondForm && memcmp(code, rdtsc, sizeof rdtsc) != 0) return false;
    registers.rip += isSecondForm ? sizeof rdtscp : sizeof rdtsc;
  }
  if (isOnController(thread))
    chargeControllerCall(thread);
  else
    passTime(COST_OF_READING);
  const u64 counter = now() + UPTIME_AT_START;
  registers.rax = (uint32_t)counter;
  registers.rdx = counter >> 32;
  if (isSecondForm) registers.rcx = 0;
  writeRegisters(thread, &registers);
  return true;
}
