#include "inspection/journal.h"

#include <fcntl.h>

#include "inspection/captures.h"
#include "inspection/programs.h"
#include "support/fail.h"
#include "support/text.h"
#include "tracing/tracee.h"

enum { MAX_FRAMES = 48, MAX_QUOTED = 1 << 20 };

static int directory;
static FILE *journal;
static int eventCount;

int openInspected(const char *name, int flags) {
  const int file = openat(directory, name, flags | O_CLOEXEC, 0600);
  if (file < 0) failCall(name);
  return file;
}

void openJournal(const char *path) {
  directory = open(path, O_PATH | O_DIRECTORY | O_CLOEXEC);
  if (directory < 0) failCall(path);
  journal = fdopen(openInspected("journal.jsonl", O_WRONLY | O_CREAT | O_TRUNC), "w");
}

void closeJournal(void) {
  if (fclose(journal) != 0) failCall("--inspect");
}

void addNumber(const char *name, long long value) {
  fprintf(journal, ",\"%s\":%lld", name, value);
}

void addText(const char *name, const char *value) {
  static char quoted[MAX_QUOTED];
  appendQuoted(&(Text){quoted, sizeof quoted, 0}, value);
  fprintf(journal, ",\"%s\":%s", name, quoted);
}

void addBytes(const char *name, const unsigned char *bytes, size_t size) {
  static const char digits[] = "0123456789abcdef";
  fprintf(journal, ",\"%s\":\"", name);
  for (size_t i = 0; i < size; i++) {
    putc_unlocked(digits[bytes[i] >> 4], journal);
    putc_unlocked(digits[bytes[i] & 15], journal);
  }
  fputc('"', journal);
}

void beginMachineEvent(const char *kind, const Machine *machine) {
  fprintf(journal, "{\"kind\":\"%s\"", kind);
  addNumber("time", (long long)now());
  addText("node", machine->name);
}

void beginProcessEvent(const char *kind, const Process *process) {
  beginMachineEvent(kind, process->machine);
  addNumber("process", process->numberOnMachine);
}

/** Go always keeps frame pointers, so its stacks need no debug information. */
static void addGoStack(const Thread *thread, const Registers *registers, bool isAtEntry) {
  struct {
    u64 callersFrame, returnAddress;
  } frame = {framePointer(registers), 0};
  fprintf(journal, ",\"stack\":[%llu", (unsigned long long)programCounter(registers));
  if (isAtEntry) fprintf(journal, ",%llu", (unsigned long long)callerAddress(thread->tid, registers));
  for (int i = 0; i < MAX_FRAMES && readMemory(thread, frame.callersFrame, &frame, sizeof frame); i++)
    fprintf(journal, ",%llu", (unsigned long long)frame.returnAddress);
  fputc(']', journal);
}

static void beginEventOf(const char *kind, Thread *thread, bool isAtEntry) {
  const bool isGo = !isOnController(thread) && programOf(thread)->isGo;
  u64 task = (u64)thread->number;
  beginProcessEvent(kind, thread->process);
  if (isGo) {
    const Registers registers = readRegisters(thread);
    const u64 goroutine = currentGoroutine(thread->tid, &registers);
    if (goroutine != 0) task = goroutine;
    addGoStack(thread, &registers, isAtEntry);
  }
  addNumber("task", (long long)task);
  if (!isOnController(thread)) addNumber("program", thread->process->program->number);
}

void beginThreadEvent(const char *kind, Thread *thread) {
  beginEventOf(kind, thread, false);
}

void beginEntryEvent(Thread *thread) {
  beginEventOf("entry", thread, true);
}

void endEvent(void) {
  fputs("}\n", journal);
}

void endThreadEvent(Thread *thread) {
  // The controller's calls may vary between replays, so they must not shift the numbers.
  const int number = isOnController(thread) ? -1 : eventCount++;
  addNumber("id", number);
  if (thread->hasWaited) addNumber("hasWaited", true);
  thread->hasWaited = false;
  endEvent();
  if (number >= 0) captureAtEvent(thread, number);
}
