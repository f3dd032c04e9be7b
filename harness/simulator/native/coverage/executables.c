#include "coverage/executables.h"

#include <elf.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "coverage/own-libraries.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

/** Their functions say nothing about the store. A version may follow the name. */
static const char *const interpreters[] = {"node", "nodejs", "deno", "bun",      "python", "pypy",   "java",
                                           "ruby", "perl",   "php",  "beam.smp", "lua",    "luajit", "dotnet"};

Executable *executables;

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
    if (isVersionOf(&known->file, file)) return known;
  return NULL;
}

static Executable *addExecutable(const struct stat *file, FunctionTable table) {
  Executable *executable = allocate(sizeof *executable);
  *executable = (Executable){.file = versionOf(file), .table = table, .next = executables};
  return executables = executable;
}

static Executable *executableOf(const Thread *thread, dev_t *device) {
  char link[64], path[4096];
  struct stat file;
  snprintf(link, sizeof link, "/proc/%d/exe", thread->tid);
  if (stat(link, &file) != 0 || !readLink(link, path, sizeof path)) return NULL;
  *device = file.st_dev;
  Executable *executable = knownExecutable(&file);
  if (executable != NULL) return executable;
  const bool interprets = isInterpreter(baseName(path));
  executable = addExecutable(&file, interprets ? (FunctionTable){.source = "interpreter"} : readFunctionTable(link));
  executable->isInterpreter = interprets;
  nameExecutable(thread, executable);
  return executable;
}

/** NULL unless the library belongs to the store. */
static Executable *libraryOf(const LoadedExecutable *loaded, int descriptor, dev_t *device) {
  char link[64], path[4096];
  struct stat file;
  while (loaded->earlier != NULL) loaded = loaded->earlier;
  snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
  if (fstat(descriptor, &file) != 0 || !readLink(link, path, sizeof path)) return NULL;
  if (!isOwnLibrary(path, loaded->executable->isInterpreter)) return NULL;
  *device = file.st_dev;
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

/** The inode of the file whose code is mapped at this address; 0: there is none. */
static u64 codeInodeAt(pid_t tid, u64 address) {
  char path[64], permissions[8];
  unsigned long long start, end, inode, found = 0;
  snprintf(path, sizeof path, "/proc/%d/maps", tid);
  FILE *maps = fopen(path, "re");
  if (maps == NULL) return 0;
  while (fscanf(maps, "%llx-%llx %7s %*s %*s %llu%*[^\n]", &start, &end, permissions, &inode) == 4 && start <= address)
    if (address < end && permissions[2] == 'x') found = inode;
  fclose(maps);
  return found;
}

/** Makes it the thread's latest executable, with the functions between these addresses of the process. */
static LoadedExecutable *load(Thread *thread, LoadedExecutable loaded, u64 start, u64 end) {
  const FunctionTable *table = &loaded.executable->table;
  while (loaded.first < table->count && addressOf(&loaded, loaded.first) < start) loaded.first++;
  for (loaded.end = loaded.first; loaded.end < table->count && addressOf(&loaded, loaded.end) < end;) loaded.end++;
  if (loaded.first < loaded.end) loaded.inode = codeInodeAt(thread->tid, addressOf(&loaded, loaded.first));
  thread->process->executable = allocate(sizeof loaded);
  *thread->process->executable = loaded;
  return thread->process->executable;
}

LoadedExecutable *loadProgram(Thread *thread) {
  dev_t device;
  Executable *program = isOnController(thread) || isTool(thread) ? NULL : executableOf(thread, &device);
  thread->process->executable = NULL;
  if (program == NULL) return NULL;
  const u64 relocation = program->table.count == 0 ? 0 : entryPointOf(thread) - program->table.entryPoint;
  const LoadedExecutable loaded = {.executable = program, .device = device, .relocation = relocation, .loadedAt = now()};
  return load(thread, loaded, 0, UINT64_MAX);
}

LoadedExecutable *loadLibrary(Thread *thread, int descriptor, u64 offset, u64 start, u64 size) {
  LoadedExecutable *earlier = thread->process->executable;
  dev_t device;
  Executable *library = earlier == NULL ? NULL : libraryOf(earlier, descriptor, &device);
  u64 address;
  if (library == NULL || library->table.count == 0 || !findCodeAddress(&library->table.file, offset, &address)) return NULL;
  const LoadedExecutable loaded = {
      .executable = library, .device = device, .relocation = start - address, .loadedAt = now(), .earlier = earlier};
  return load(thread, loaded, start, start + size);
}

bool isStillMapped(const Thread *thread, const LoadedExecutable *loaded) {
  return loaded->inode != 0 && codeInodeAt(thread->tid, addressOf(loaded, loaded->first)) == loaded->inode;
}

bool findEntry(const Process *process, u64 address, Entry *entry) {
  for (LoadedExecutable *loaded = process->executable; loaded != NULL; loaded = loaded->earlier) {
    const FunctionTable *table = &loaded->executable->table;
    Function *function = functionAt(table, address - loaded->relocation);
    if (function == NULL) continue;
    *entry = (Entry){loaded, function, (int)(function - table->functions)};
    if (entry->index >= loaded->first && entry->index < loaded->end) return true;
  }
  return false;
}
