#include "coverage/breakpoints.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/events.h"
#include "coverage/coverage.h"
#include "coverage/executables.h"
#include "coverage/rare-code.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { PAGE = 4096 }; // the smallest size

/** A rare function gets its breakpoint back this often, so a burst of calls counts as one visit. */
#define RENEWAL_PERIOD (100 * MILLISECONDS)

/** A hit counts as a visit only in the state WATCHED, which does not depend on the breakpoints that coverage has set. */
enum { COMMON, DUE, WATCHED };

typedef bool (*Selector)(const LoadedExecutable *loaded, int index);

/** Sets the chosen breakpoints in the page that holds this function, and returns the first function after that page. */
static int setInPage(int memory, const LoadedExecutable *loaded, int index, Selector isChosen) {
  const u64 start = addressOf(loaded, index) / PAGE * PAGE;
  Opcode page[PAGE / sizeof(Opcode)];
  if (pread(memory, page, PAGE, (off_t)start) != PAGE) failCall("read a node's code");
  bool isChanged = false;
  for (; index < loaded->end && addressOf(loaded, index) < start + PAGE; index++) {
    Function *function = &loaded->executable->table.functions[index];
    Opcode *first = &page[(addressOf(loaded, index) - start) / sizeof(Opcode)];
    if (!function->hasOriginal) function->original = *first;
    function->hasOriginal = true;
    if (isBreakpoint(*first) || !isChosen(loaded, index)) continue;
    *first = BREAKPOINT;
    isChanged = true;
  }
  if (isChanged && pwrite(memory, page, PAGE, (off_t)start) != PAGE) failCall("set breakpoints");
  return index;
}

/** Also notes the original code of the functions that are loaded for the first time. */
static void setAll(const Thread *thread, const LoadedExecutable *loaded, Selector isChosen) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/mem", thread->tid);
  CLOSED_AT_END memory = open(path, O_RDWR | O_CLOEXEC);
  for (int index = loaded->first; index < loaded->end;) {
    const bool isNeeded = !loaded->executable->table.functions[index].hasOriginal || isChosen(loaded, index);
    index = isNeeded ? setInPage(memory, loaded, index, isChosen) : index + 1;
  }
}

static bool isUncovered(const LoadedExecutable *loaded, int index) {
  return isCoverageEnabled() && !loaded->executable->table.functions[index].wasEntered;
}

static void setForCoverage(const Thread *thread, const LoadedExecutable *loaded) {
  if (loaded != NULL && loaded->first < loaded->end) setAll(thread, loaded, isUncovered);
}

void setBreakpoints(Thread *thread) {
  setForCoverage(thread, loadProgram(thread));
}

void setLibraryBreakpoints(Thread *thread, int descriptor, u64 offset, u64 start, u64 size) {
  setForCoverage(thread, loadLibrary(thread, descriptor, offset, start, size));
}

/** NULL if it has exited, or is about to. */
static const Thread *livingThreadOf(const Process *process) {
  for (int i = 0; i < threadCount && process->isAlive; i++)
    if (threads[i]->process == process && threads[i]->state < LEAVING) return threads[i];
  return NULL;
}

static bool isDue(const LoadedExecutable *loaded, int index) {
  return loaded->watchStates[index] == DUE;
}

static bool isWatched(const Entry *entry) {
  return entry->loaded->watchStates != NULL && entry->loaded->watchStates[entry->index] == WATCHED;
}

static void setDue(const Thread *thread, LoadedExecutable *loaded) {
  if (loaded->first == loaded->end || isStarting(loaded)) return;
  if (loaded->watchStates == NULL) {
    loaded->watchStates = allocate((size_t)loaded->end);
    for (int index = loaded->first; index < loaded->end; index++)
      loaded->watchStates[index] = isCommonFunction(loaded, index) ? COMMON : DUE;
  }
  if (memchr(loaded->watchStates, DUE, (size_t)loaded->end) != NULL && isStillMapped(thread, loaded)) setAll(thread, loaded, isDue);
}

static void markDueAsWatched(const Thread *thread, LoadedExecutable *loaded) {
  (void)thread;
  for (int index = loaded->first; index < loaded->end && loaded->watchStates != NULL; index++)
    if (isDue(loaded, index)) loaded->watchStates[index] = WATCHED;
}

static void forEachLoaded(void (*visit)(const Thread *thread, LoadedExecutable *loaded)) {
  for (int i = 0; i < processCount; i++) {
    const Thread *thread = livingThreadOf(processes[i]);
    if (thread == NULL) continue;
    for (LoadedExecutable *loaded = processes[i]->executable; loaded != NULL; loaded = loaded->earlier) visit(thread, loaded);
  }
}

/** It takes two passes, because forked processes share their states. */
static void renewWatch(void *subject, u64 detail) {
  forEachLoaded(setDue);
  forEachLoaded(markDueAsWatched);
  scheduleEvent(now() + RENEWAL_PERIOD, renewWatch, subject, detail);
}

void watchRareFunctions(void) {
  if (beginCountingVisits()) renewWatch(NULL, 0);
}

static bool hasBreakpoint(const Thread *thread, u64 address) {
  Opcode current;
  return readMemory(thread, address, &current, sizeof current) && current == BREAKPOINT;
}

Hit noticeBreakpoint(Thread *thread, int status) {
  if (thread->process->executable == NULL || !WIFSTOPPED(status) || status >> 8 != SIGTRAP) return NO_HIT;
  const Registers registers = readRegisters(thread);
  const u64 address = breakpointAddress(&registers);
  Entry entry;
  if (!findEntry(thread->process, address, &entry) || !hasBreakpoint(thread, address)) return NO_HIT;
  entry.function->wasEntered = true;
  if (isBreakpoint(entry.function->original)) return NO_HIT; // the process's own, or one from arch/patches.h
  if (!isWatched(&entry)) return PASSING_HIT;
  // The breakpoint may have been renewed while the thread was held at it.
  const bool isResuming = address == thread->heldAt && now() < thread->pace.restsUntil + RENEWAL_PERIOD;
  const bool isHeld = !isResuming && noticeEntry(thread, &entry);
  if (isHeld) thread->heldAt = address;
  entry.loaded->watchStates[entry.index] = isCommonFunction(entry.loaded, entry.index) ? COMMON : DUE;
  return isHeld ? HOLDING_HIT : PASSING_HIT;
}

/** A server that forks for each connection would otherwise hit the same breakpoints in every child. */
static void removeFromParent(const Process *process, u64 address, const Entry *entry) {
  const Thread *parent = process->parent == NULL ? NULL : livingThreadOf(process->parent);
  Entry same;
  if (parent != NULL && findEntry(parent->process, address, &same) && same.loaded == entry->loaded && hasBreakpoint(parent, address))
    patchMemory(parent, address, &entry->function->original, sizeof(Opcode));
}

void removeBreakpoint(const Thread *thread) {
  Registers registers = readRegisters(thread);
  const u64 address = breakpointAddress(&registers);
  Entry entry;
  if (!findEntry(thread->process, address, &entry)) fail("a breakpoint is unknown");
  patchMemory(thread, address, &entry.function->original, sizeof(Opcode));
  removeFromParent(thread->process, address, &entry);
  setProgramCounter(&registers, address);
  writeRegisters(thread, &registers);
}

Opcode opcodeUnderBreakpoint(const Process *process, u64 address, Opcode current) {
  Entry entry;
  return current == BREAKPOINT && findEntry(process, address, &entry) ? entry.function->original : current;
}

bool needsBreakpoint(const Process *process, u64 address) {
  Entry entry;
  return findEntry(process, address, &entry) && isWatched(&entry) && !isBreakpoint(entry.function->original);
}
