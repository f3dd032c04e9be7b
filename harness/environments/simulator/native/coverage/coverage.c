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
#include "coverage/own-libraries.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { PAGE = 4096 }; // the smallest size

/** A program, or one of its own shared libraries. */
typedef struct Executable {
  struct stat file;
  char name[256];
  FunctionTable table;
  Opcode *originals; // the start of each function
  bool isInterpreter;
  u64 calls; // of the processes that have loaded it
  struct Executable *next;
} Executable;

/** An executable in an address space. Child processes share it, as they inherit the breakpoints. */
typedef struct LoadedExecutable {
  Executable *executable;
  u64 relocation;
  const struct LoadedExecutable *earlier; // NULL: this is the program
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

static Executable *knownExecutable(const struct stat *file) {
  for (Executable *known = executables; known != NULL; known = known->next)
    if (known->file.st_dev == file->st_dev && known->file.st_ino == file->st_ino) return known;
  return NULL;
}

static Executable *addExecutable(const struct stat *file, FunctionTable table) {
  Executable *executable = allocate(sizeof *executable);
  *executable = (Executable){.file = *file, .table = table, .next = executables};
  executable->originals = allocate(((size_t)table.count + 1) * sizeof(Opcode));
  return executables = executable;
}

static Executable *executableOf(const Thread *thread) {
  char link[64], path[4096];
  struct stat file;
  snprintf(link, sizeof link, "/proc/%d/exe", thread->tid);
  if (stat(link, &file) != 0 || !readLink(link, path, sizeof path)) return NULL;
  Executable *executable = knownExecutable(&file);
  if (executable != NULL) return executable;
  const bool interprets = isInterpreter(baseName(path));
  executable = addExecutable(&file, interprets ? (FunctionTable){.source = "interpreter"} : readFunctionTable(link));
  executable->isInterpreter = interprets;
  nameExecutable(thread, executable);
  return executable;
}

/** NULL unless the library belongs to the store. */
static Executable *libraryOf(const LoadedExecutable *loaded, int descriptor) {
  char link[64], path[4096];
  struct stat file;
  while (loaded->earlier != NULL) loaded = loaded->earlier;
  snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
  if (fstat(descriptor, &file) != 0 || !readLink(link, path, sizeof path)) return NULL;
  if (!isOwnLibrary(path, loaded->executable->isInterpreter)) return NULL;
  Executable *library = knownExecutable(&file);
  if (library != NULL) return library;
  const FunctionTable table = readFunctionTable(link);
  if (table.count == 0) return NULL;
  library = addExecutable(&file, table);
  snprintf(library->name, sizeof library->name, "%.*s", (int)strcspn(baseName(path), "\t\n"), baseName(path));
  return library;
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
  Opcode page[PAGE / sizeof(Opcode)];
  if (pread(memory, page, PAGE, (off_t)(start + loaded->relocation)) != PAGE) failCall("read a node's code");
  bool isChanged = false;
  for (; index < executable->table.count && functions[index].address < start + PAGE; index++) {
    Opcode *first = &page[(functions[index].address - start) / sizeof(Opcode)];
    executable->originals[index] = *first;
    if (functions[index].wasEntered) continue;
    *first = BREAKPOINT;
    isChanged = true;
  }
  if (isChanged && pwrite(memory, page, PAGE, (off_t)(start + loaded->relocation)) != PAGE) failCall("set breakpoints");
  return index;
}

/** Sets the breakpoints of the functions between these addresses of the process. */
static void setInRange(const Thread *thread, const LoadedExecutable *loaded, u64 start, u64 end) {
  const FunctionTable *table = &loaded->executable->table;
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/mem", thread->tid);
  CLOSED_AT_END memory = open(path, O_RDWR | O_CLOEXEC);
  for (int index = 0; index < table->count;) {
    const u64 address = table->functions[index].address + loaded->relocation;
    index = address >= start && address < end ? setInPage(memory, loaded, index) : index + 1;
  }
}

void setBreakpoints(Thread *thread) {
  Executable *executable = !isEnabled || isOnController(thread) || isTool(thread) ? NULL : executableOf(thread);
  thread->process->executable = NULL;
  if (executable == NULL) return;
  LoadedExecutable *loaded = thread->process->executable = allocate(sizeof *loaded);
  loaded->executable = executable;
  if (executable->table.count == 0) return;
  loaded->relocation = entryPointOf(thread) - executable->table.entryPoint;
  setInRange(thread, loaded, 0, UINT64_MAX);
}

void setLibraryBreakpoints(Thread *thread, int descriptor, u64 offset, u64 start, u64 size) {
  const LoadedExecutable *earlier = thread->process->executable;
  Executable *library = earlier == NULL ? NULL : libraryOf(earlier, descriptor);
  u64 address;
  if (library == NULL || library->table.count == 0 || !findCodeAddress(&library->table.file, offset, &address)) return;
  LoadedExecutable *loaded = thread->process->executable = allocate(sizeof *loaded);
  *loaded = (LoadedExecutable){library, start - address, earlier};
  setInRange(thread, loaded, start, start + size);
}

static bool hasLoaded(const Process *process, const LoadedExecutable *wanted) {
  for (const LoadedExecutable *loaded = process->executable; loaded != NULL; loaded = loaded->earlier)
    if (loaded == wanted) return true;
  return false;
}

/** A server that forks for each connection would otherwise hit the same breakpoints in every child. */
static void removeFromParent(const Process *process, const LoadedExecutable *loaded, u64 address, Opcode original) {
  const Process *parent = process->parent;
  const Thread *thread = parent != NULL && parent->isAlive && hasLoaded(parent, loaded) ? threadOf(parent->pid) : NULL;
  Opcode current;
  if (thread != NULL && readMemory(thread, address, &current, sizeof current) && current == BREAKPOINT)
    patchMemory(thread, address, &original, sizeof original);
}

bool passBreakpoint(const Thread *thread, int status) {
  const LoadedExecutable *loaded = thread->process->executable;
  if (loaded == NULL || !WIFSTOPPED(status) || status >> 8 != SIGTRAP) return false;
  Registers registers = readRegisters(thread);
  Function *function = NULL;
  Opcode current;
  const u64 address = breakpointAddress(&registers);
  while (loaded != NULL && (function = functionAt(&loaded->executable->table, address - loaded->relocation)) == NULL)
    loaded = loaded->earlier;
  if (function == NULL || !readMemory(thread, address, &current, sizeof current) || current != BREAKPOINT) return false;
  const Opcode original = loaded->executable->originals[function - loaded->executable->table.functions];
  function->wasEntered = true;
  if (isBreakpoint(original)) return false; // the process's own breakpoint, or one from syscalls/instructions.c
  patchMemory(thread, address, &original, sizeof original);
  removeFromParent(thread->process, loaded, address, original);
  setProgramCounter(&registers, address);
  writeRegisters(thread, &registers);
  return true;
}

void countCallOfExecutable(const Thread *thread) {
  for (const LoadedExecutable *loaded = thread->process->executable; loaded != NULL; loaded = loaded->earlier)
    loaded->executable->calls++;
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
