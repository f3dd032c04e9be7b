#include "syscalls/instructions.h"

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

#include "arch/patches.h"
#include "blocking/allowance.h"
#include "coverage/breakpoints.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/binaries.h"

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
    prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
    touchCounter();
    _exit(0);
  }
  awaitStop(child, &status);
  isTrapped = WIFEXITED(status) && WEXITSTATUS(status) == TRAPPED;
}

// Not on arm64, where no gain has been measured, and not with AddressSanitizer, whose allocator reads the clock.
void trapOwnCounter(void) {
#if defined(__x86_64__) && !defined(__SANITIZE_ADDRESS__)
  if (isTrapped) prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
#endif
}

void trapCounter(const Injection *injection) {
  if (isTrapped) injectCall(injection, SYS_prctl, PR_SET_TSC, PR_TSC_SIGSEGV, 0, 0, 0, 0);
}

/** Caches what was found in a code segment, since the same binaries are started repeatedly. */
typedef struct Code {
  FileVersion file;
  u64 offset, size;
  Patches patches;
  struct Code *next;
} Code;
static Code *searched;

static const Code *codeOf(int memory, const struct stat *file, u64 start, u64 offset, u64 size) {
  for (Code *code = searched; code != NULL; code = code->next)
    if (code->offset == offset && code->size == size && isVersionOf(&code->file, file)) return code;
  Code *code = allocate(sizeof *code);
  *code = (Code){.file = versionOf(file), .offset = offset, .size = size, .next = searched};
  unsigned char *bytes = allocate(size);
  madvise((void *)((uintptr_t)bytes & -(uintptr_t)getpagesize()), size, MADV_HUGEPAGE); // saves thousands of page faults
  const ssize_t length = pread(memory, bytes, size, (off_t)start);
  if (length > 0) code->patches = findReadings(bytes, (size_t)length, !isTrapped);
  free(bytes);
  return searched = code;
}

/** `file` and `offset`: what is mapped at `start`. */
static void patchRange(const Thread *thread, const struct stat *file, u64 start, u64 offset, u64 size) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/mem", thread->tid);
  const int memory = open(path, O_RDWR | O_CLOEXEC);
  if (memory < 0) failCall(path);
  const Patches *patches = &codeOf(memory, file, start, offset, size)->patches;
  for (int i = 0; i < patches->count; i++) {
    const Patch *patch = &patches->all[i];
    if (pwrite(memory, patch->bytes, patch->size, (off_t)(start + patch->offset)) != (ssize_t)patch->size)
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

/** The counter counts nanoseconds. */
static u64 valueOf(Thread *thread, ReadingKind kind) {
  if (kind == RANDOM_NUMBER) return drawFrom(entropyOf(thread));
  if (kind == COUNTER_FREQUENCY) return SECONDS;
  if (isOnController(thread))
    chargeControllerCall(thread);
  else
    passTime(COST_OF_READING);
  return now() + UPTIME_AT_START;
}

bool answerInstruction(Thread *thread, int signal) {
  Registers registers = readRegisters(thread);
  const Reading reading = decodeReading(thread->tid, &registers, signal);
  if (reading.kind == NO_READING) return false;
  completeReading(&registers, reading, valueOf(thread, reading.kind));
  writeRegisters(thread, &registers);
  return true;
}
