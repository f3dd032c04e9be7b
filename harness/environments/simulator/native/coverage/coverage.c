#include "coverage/coverage.h"

#include <elf.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "coverage/function-table.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { INT3 = 0xcc, PAGE = 4096 };

typedef struct Executable {
  struct stat file;
  char name[256];
  FunctionTable table;
  unsigned char *firstBytes; // of each function; INT3: it gets no breakpoint
  u64 calls;
  struct Executable *next;
} Executable;

/** An executable in an address space. Child processes share it, as they inherit the breakpoints. */
typedef struct LoadedExecutable {
  Executable *executable;
  u64 relocation;
} LoadedExecutable;

/** Their functions say nothing about the store. A version may follow the name. */
static const char *const interpreters[] = {"node", "nodejs", "deno", "bun",      "python", "pypy",   "java",
                                           "ruby", "perl",   "php",  "beam.smp", "lua",    "luajit", "dotnet"};

static bool isEnabled;
static Executable *executables;

void enableCoverage(void) {
  isEnabled = true;
}

static bool isInterpreter(const char *name) {
  for (size_t i = 0; i < sizeof interpreters / sizeof *interpreters; i++) {
    const size_t length = strlen(interpreters[i]);
    if (strncmp(name, interpreters[i], length) == 0 && name[length + strspn(name + length, "0123456789.")] == 0)
      return true;
  }
  return false;
}

static const char *baseName(const char *path) {
  return strrchr(path, '/') == NULL ? path : strrchr(path, '/') + 1;
}

/** Uses the name under which it was started, because that may be a link to a file with another name. */
static void nameExecutable(const Thread *thread, Executable *executable) {
  char path[64], command[4096] = "";
  snprintf(path, sizeof path, "/proc/%d/cmdline", thread->tid);
  readFile(path, command, sizeof command);
  const char *name = baseName(command);
  snprintf(executable->name, sizeof executable->name, "%.*s", (int)strcspn(name, "\t\n"), name);
}

static Executable *executableOf(const Thread *thread) {
  char link[64], path[4096];
  struct stat file;
  snprintf(link, sizeof link, "/proc/%d/exe", thread->tid);
  if (stat(link, &file) != 0 || !readLink(link, path, sizeof path)) return NULL;
  for (Executable *known = executables; known != NULL; known = known->next)
    if (known->file.st_dev == file.st_dev && known->file.st_ino == file.st_ino) return known;
  Executable *executable = allocate(sizeof *executable);
  *executable = (Executable){.file = file, .next = executables};
  nameExecutable(thread, executable);
  executable->table =
      isInterpreter(baseName(path)) ? (FunctionTable){.source = "interpreter"} : readFunctionTable(link);
  executable->firstBytes = allocate((size_t)executable->table.count + 1);
  return executables = executable;
}

static u64 entryPointOf(const Thread *thread) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/auxv", thread->tid);
  CLOSED_AT_END vector = open(path, O_RDONLY | O_CLOEXEC);
  for (u64 entry[2]; read(vector, entry, sizeof entry) == sizeof entry;)
    if (entry[0] == AT_ENTRY) return entry[1];
  failCall(path);
}

/** Sets the breakpoints in the page that holds this function, and returns the first function after that page. */
static int setInPage(int memory, const LoadedExecutable *loaded, int index) {
  Executable *executable = loaded->executable;
  const Function *functions = executable->table.functions;
  const u64 start = functions[index].address / PAGE * PAGE;
  unsigned char page[PAGE];
  if (pread(memory, page, PAGE, (off_t)(start + loaded->relocation)) != PAGE) failCall("read a node's code");
  bool isChanged = false;
  for (; index < executable->table.count && functions[index].address < start + PAGE; index++) {
    unsigned char *first = &page[functions[index].address - start];
    executable->firstBytes[index] = *first;
    if (functions[index].wasEntered) continue;
    *first = INT3;
    isChanged = true;
  }
  if (isChanged && pwrite(memory, page, PAGE, (off_t)(start + loaded->relocation)) != PAGE) failCall("set breakpoints");
  return index;
}

void setBreakpoints(Thread *thread) {
  Executable *executable = !isEnabled || isOnController(thread) ? NULL : executableOf(thread);
  thread->process->executable = NULL;
  if (executable == NULL) return;
  LoadedExecutable *loaded = thread->process->executable = allocate(sizeof *loaded);
  loaded->executable = executable;
  if (executable->table.count == 0) return;
  loaded->relocation = entryPointOf(thread) - executable->table.entryPoint;
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/mem", thread->tid);
  CLOSED_AT_END memory = open(path, O_RDWR | O_CLOEXEC);
  for (int index = 0; index < executable->table.count;) index = setInPage(memory, loaded, index);
}

bool passBreakpoint(const Thread *thread, int status) {
  const LoadedExecutable *loaded = thread->process->executable;
  if (loaded == NULL || !WIFSTOPPED(status) || status >> 8 != SIGTRAP) return false;
  const Executable *executable = loaded->executable;
  Registers registers = readRegisters(thread);
  Function *function = functionAt(&executable->table, --registers.rip - loaded->relocation);
  unsigned char current;
  if (function == NULL || !readMemory(thread, registers.rip, &current, 1) || current != INT3) return false;
  const unsigned char *original = &executable->firstBytes[function - executable->table.functions];
  function->wasEntered = true;
  if (*original == INT3) return false; // the process's own breakpoint, or one from syscalls/instructions.c
  patchMemory(thread, registers.rip, original, 1);
  writeRegisters(thread, &registers);
  return true;
}

void countCallOfExecutable(const Thread *thread) {
  if (thread->process->executable != NULL) thread->process->executable->executable->calls++;
}

void writeCoverage(const char *summaryPath) {
  char path[4352];
  if (!isEnabled) return;
  snprintf(path, sizeof path, "%s.coverage", summaryPath);
  FILE *output = fopen(path, "we");
  if (output == NULL) failCall(path);
  for (const Executable *executable = executables; executable != NULL; executable = executable->next) {
    const FunctionTable *table = &executable->table;
    fprintf(output, "executable\t%s\t%s\t%llu\n", executable->name, table->source, (unsigned long long)executable->calls);
    for (int i = 0; i < table->count; i++)
      fprintf(output, "%d\t%s\t%s\n", table->functions[i].wasEntered, table->functions[i].file,
              table->functions[i].name);
  }
  if (fclose(output) != 0) failCall(path);
}
