#include "inspection/function-entries.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "coverage/breakpoints.h"
#include "inspection/journal.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { MAX_ENTRIES = 20000 };

typedef struct {
  char node[48];
  int processNumber;
  u64 from, to;
  enum { PENDING, ACTIVE, OVER } state;
  Process *process;
  int memory;
  u64 *addresses;
  Opcode *originals;
  size_t count;
  size_t *entered; // in this turn
  int enteredCount, total;
} Watch;

static Watch *watches;
static int watchCount;

void requestWatch(const char *node, int process, u64 from, u64 to, const char *name) {
  struct stat status;
  CLOSED_AT_END file = openInspected(name, O_RDONLY);
  if (fstat(file, &status) != 0) failCall(name);
  Watch watch = {.processNumber = process, .from = from, .to = to, .count = (size_t)status.st_size / sizeof(u64)};
  if (watch.count == 0) return;
  snprintf(watch.node, sizeof watch.node, "%s", node);
  watch.addresses = allocate((size_t)status.st_size);
  watch.originals = allocate(watch.count * sizeof *watch.originals);
  watch.entered = allocate(watch.count * sizeof *watch.entered);
  if (read(file, watch.addresses, (size_t)status.st_size) != status.st_size) failCall(name);
  watches = grow(watches, watchCount, sizeof watch);
  watches[watchCount++] = watch;
}

/** Returns false if the process has exited, or runs another program by now. */
static bool patchAll(Watch *watch, bool isSetting) {
  const u64 start = watch->addresses[0], size = watch->addresses[watch->count - 1] + sizeof(Opcode) - start;
  Opcode *code = allocate(size);
  bool isDone = pread(watch->memory, code, size, (off_t)start) == (ssize_t)size;
  for (size_t i = 0; i < watch->count && isDone; i++) {
    Opcode *first = &code[(watch->addresses[i] - start) / sizeof(Opcode)];
    if (isSetting) watch->originals[i] = opcodeUnderBreakpoint(watch->process, watch->addresses[i], *first);
    *first = isSetting || needsBreakpoint(watch->process, watch->addresses[i]) ? BREAKPOINT : watch->originals[i];
  }
  isDone = isDone && pwrite(watch->memory, code, size, (off_t)start) == (ssize_t)size;
  free(code);
  return isDone;
}

static void beginWatch(Watch *watch) {
  char path[64];
  watch->state = OVER;
  for (int i = 0; i < threadCount; i++) {
    Process *process = threads[i]->process;
    if (threads[i]->state >= LEAVING || process->numberOnMachine != watch->processNumber ||
        strcmp(process->machine->name, watch->node) != 0)
      continue;
    snprintf(path, sizeof path, "/proc/%d/mem", threads[i]->tid);
    watch->memory = open(path, O_RDWR | O_CLOEXEC);
    watch->process = process;
    if (patchAll(watch, true)) watch->state = ACTIVE;
    return;
  }
}

static void continueWatch(Watch *watch) {
  static const Opcode breakpoint = BREAKPOINT;
  bool isAlive = true;
  for (; watch->enteredCount > 0; watch->enteredCount--) {
    const u64 address = watch->addresses[watch->entered[watch->enteredCount - 1]];
    isAlive = pwrite(watch->memory, &breakpoint, sizeof breakpoint, (off_t)address) == sizeof breakpoint;
  }
  if (isAlive && now() <= watch->to && watch->total < MAX_ENTRIES) return;
  patchAll(watch, false);
  close(watch->memory);
  watch->state = OVER;
}

void updateWatches(void) {
  for (int i = 0; i < watchCount; i++)
    if (watches[i].state == ACTIVE) continueWatch(&watches[i]);
  for (int i = 0; i < watchCount; i++)
    if (watches[i].state == PENDING && now() >= watches[i].from) beginWatch(&watches[i]);
}

static int byAddress(const void *a, const void *b) {
  const u64 first = *(const u64 *)a, second = *(const u64 *)b;
  return first < second ? -1 : first > second;
}

/** A child that was forked during a watch has inherited its breakpoints. */
static bool mayHaveBreakpoints(const Watch *watch, const Process *process) {
  if (process == watch->process) return watch->state == ACTIVE;
  while (process != NULL && process != watch->process) process = process->parent;
  return process != NULL;
}

bool passFunctionEntry(Thread *thread) {
  Registers registers = readRegisters(thread);
  const u64 address = breakpointAddress(&registers);
  setProgramCounter(&registers, address);
  for (Watch *watch = watches; watch < watches + watchCount; watch++) {
    const u64 *found = bsearch(&address, watch->addresses, watch->count, sizeof address, byAddress);
    if (found == NULL || !mayHaveBreakpoints(watch, thread->process)) continue;
    const size_t index = (size_t)(found - watch->addresses);
    if (isBreakpoint(watch->originals[index])) continue; // the process's own breakpoint, or one from syscalls/instructions.c
    patchMemory(thread, address, &watch->originals[index], sizeof(Opcode));
    writeRegisters(thread, &registers);
    if (thread->process != watch->process) return true;
    watch->entered[watch->enteredCount++] = index;
    watch->total++;
    beginEntryEvent(thread);
    addNumber("address", (long long)address);
    addNumber("stackPointer", (long long)stackPointer(&registers));
    endEvent();
    return true;
  }
  return false;
}
