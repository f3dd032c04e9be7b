#include "scheduler/program-start.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "arch/patches.h"
#include "blocking/exits.h"
#include "blocking/known-streams.h"
#include "cluster/trace.h"
#include "cluster/vdso.h"
#include "coverage/breakpoints.h"
#include "sandbox/mounts.h"
#include "sandbox/sandbox.h"
#include "support/fail.h"
#include "support/output.h"
#include "support/posix.h"
#include "syscalls/instructions.h"
#include "syscalls/table.h"
#include "syscalls/timers.h"
#include "tracing/binaries.h"
#include "tracing/tracee.h"

enum { MACHINE_NAME_SIZE = 48, OPEN_FILES = 4096, MAX_OPEN_FILES = 65536, STACK = 8 << 20 };

bool hasFixedAddresses;

/** Inherited resource limits would change the memory layout and how many files a process opens. */
static void setLimits(void) {
  struct rlimit files;
  getrlimit(RLIMIT_NOFILE, &files);
  if (files.rlim_max > MAX_OPEN_FILES) files.rlim_max = MAX_OPEN_FILES;
  files.rlim_cur = files.rlim_max < OPEN_FILES ? files.rlim_max : OPEN_FILES;
  setrlimit(RLIMIT_NOFILE, &files);
  setrlimit(RLIMIT_STACK, &(struct rlimit){STACK, RLIM_INFINITY});
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
}

_Noreturn static void becomeProgram(char *const arguments[], const char *directory) {
  const int nothing = open("/dev/null", O_RDONLY);
  dup2(nothing, STDIN_FILENO);
  useOutputs();
  syscall(SYS_close_range, 3, ~0u, 0);
  umask(022);
  setsid();
  setLimits();
  keepRights();
  if (chdir(directory) != 0) failCall(directory);
  if (ptrace(PTRACE_TRACEME) != 0) failCall("PTRACE_TRACEME");
  raise(SIGSTOP);
  installFilter();
  execvp(arguments[0], arguments);
  fprintf(stderr, "faultline-simulator: cannot start %s: %s\n", arguments[0], strerror(errno));
  _exit(SIMULATOR_FAILED);
}

Process *startFirstProcess(char *const arguments[], const char *directory) {
  int status;
  hasFixedAddresses = personality(ADDR_NO_RANDOMIZE) != -1; // all programs inherit it
  Machine *controller = machineNamed("controller");
  const pid_t pid = fork();
  if (pid < 0) failCall("fork");
  if (pid == 0) {
    enterMounts(controller->mounts);
    becomeProgram(arguments, directory);
  }
  awaitStop(pid, &status);
  const long events =
      PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXEC | PTRACE_O_TRACESECCOMP;
  if (ptrace(PTRACE_SETOPTIONS, pid, 0, PTRACE_O_TRACESYSGOOD | PTRACE_O_EXITKILL | events) != 0)
    failCall("trace the first process");
  Process *process = addProcess(pid, controller, NULL);
  addThread(pid, process);
  return process;
}

/** A new process's stack holds argc, argv, 0, the environment, 0, and the auxiliary vector. */
static u64 environmentOf(const Thread *thread) {
  const u64 stack = stackPointer(&thread->call);
  u64 count = 0;
  readMemory(thread, stack, &count, sizeof count);
  return stack + 8 * (count + 2);
}

/** `prefix` is a short name and `=`. Returns false if the variable is unset or empty. */
static bool readVariable(const Thread *thread, const char *prefix, char value[MACHINE_NAME_SIZE]) {
  const size_t length = strlen(prefix);
  u64 variable;
  for (u64 at = environmentOf(thread); readMemory(thread, at, &variable, 8) && variable != 0; at += 8) {
    if (!readMemory(thread, variable, value, length) || memcmp(value, prefix, length) != 0) continue;
    if (readText(thread, variable + length, value, MACHINE_NAME_SIZE) && value[0] != 0) return true;
  }
  return false;
}

/** Only processes on the controller can start a process on another machine. */
static Machine *wantedMachine(const Thread *thread) {
  char name[MACHINE_NAME_SIZE];
  return isOnController(thread) && readVariable(thread, "SIM_MACHINE=", name) ? machineNamed(name)
                                                                              : thread->process->machine;
}

static long injectOpen(const Injection *injection, const char *path, u64 flags) {
  const u64 address = scratchMemory(injection->thread, path, strlen(path) + 1);
  return injectCall(injection, SYS_openat, (u64)AT_FDCWD, address, flags | O_CLOEXEC, 0, 0, 0);
}

static void enterNamespace(const Injection *injection, int namespace) {
  const Thread *thread = injection->thread;
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/fd/%d", getpid(), namespace);
  const long file = injectOpen(injection, path, O_RDONLY);
  const long result = file < 0 ? file : injectCall(injection, SYS_setns, (u64)file, 0, 0, 0, 0, 0);
  if (result < 0)
    fail("%s cannot move to %s: %s", programName(thread), thread->process->machine->name, strerror((int)-result));
  injectCall(injection, SYS_close, (u64)file, 0, 0, 0, 0, 0);
}

static void moveTo(const Injection *injection, Machine *machine) {
  Thread *thread = injection->thread;
  char path[64], directory[4096];
  if (machine == thread->process->machine) return;
  if (readVariable(thread, "SIM_TOOL=", path)) thread->process->tool = thread->process;
  thread->process->machine = machine;
  thread->process->numberOnMachine = machine->processCount++;
  thread->pace = (Pace){0};
  thread->yields = false;
  thread->process->startedAt = readClock(machine->clock, CLOCK_MONOTONIC);
  if (machine->mounts < 0) return;
  snprintf(path, sizeof path, "/proc/%d/cwd", thread->tid);
  const ssize_t length = readlink(path, directory, sizeof directory - 1);
  if (length < 0) failCall(path);
  directory[length] = 0;
  enterNamespace(injection, machine->ipc);
  enterNamespace(injection, machine->mounts);
  injectCall(injection, SYS_chdir, scratchMemory(thread, directory, (size_t)length + 1), 0, 0, 0, 0, 0);
}

/** Uses a file rather than an inherited descriptor, because some processes close all unknown descriptors. */
static void mapClocks(const Injection *injection) {
  Thread *thread = injection->thread;
  const struct {
    u64 address, rights, offset;
  } pages[] = {
      {TIME_PAGE, PROT_READ | PROT_WRITE, 0},
      {CLOCKS_PAGE, PROT_READ, clockOffset(thread->process->machine->number)},
      {CODE_PAGE, PROT_READ | PROT_EXEC, MAX_PAGE_SIZE},
  };
  const long file = injectOpen(injection, clockFile(), O_RDWR);
  if (file < 0) fail("%s cannot open %s: %s", programName(thread), clockFile(), strerror((int)-file));
  for (int i = 0; i < 3; i++) {
    const long place = injectCall(injection, SYS_mmap, pages[i].address, MAX_PAGE_SIZE, pages[i].rights,
                                  MAP_SHARED | MAP_FIXED, (u64)file, pages[i].offset);
    if (place != (long)pages[i].address) fail("%s cannot map the clock page: %s", programName(thread), strerror((int)-place));
  }
  injectCall(injection, SYS_close, (u64)file, 0, 0, 0, 0, 0);
}

/** Patches the vDSO's functions to jump to the simulator's code, which is the same for all of a machine's processes. */
static void replaceVdso(const Thread *thread, u64 vdso) {
  const char *image = (const char *)getauxval(AT_SYSINFO_EHDR);
  if (image == NULL) return;
  const Elf64_Ehdr *header = (const void *)image;
  const Elf64_Phdr *segments = (const void *)(image + header->e_phoff);
  const Elf64_Sym *symbols = NULL;
  const char *names = NULL;
  for (int i = 0; i < header->e_phnum; i++) {
    if (segments[i].p_type != PT_DYNAMIC) continue;
    for (const Elf64_Dyn *entry = (const void *)(image + segments[i].p_offset); entry->d_tag != DT_NULL; entry++) {
      if (entry->d_tag == DT_SYMTAB) symbols = (const void *)(image + entry->d_un.d_ptr);
      if (entry->d_tag == DT_STRTAB) names = image + entry->d_un.d_ptr;
    }
  }
  Patches jumps = {0};
  // The names follow the symbols.
  for (const Elf64_Sym *symbol = symbols; symbols != NULL && (const char *)(symbol + 1) <= names; symbol++) {
    const u64 replacement = replacementOf(names + symbol->st_name);
    if (replacement != 0) addVdsoJump(&jumps, header, symbol->st_value, replacement);
  }
  for (int i = 0; i < jumps.count; i++) patchMemory(thread, vdso + jumps.all[i].offset, jumps.all[i].bytes, jumps.all[i].size);
  free(jumps.all);
}

/** The auxiliary vector gives a process random bytes, the CPU's features and the vDSO's address. */
static void changeAuxiliaryVector(Thread *thread) {
  u64 at = environmentOf(thread), entry[2], bytes[2];
  do {
    if (!readMemory(thread, at, entry, 8)) return;
    at += 8;
  } while (entry[0] != 0);
  for (; readMemory(thread, at, entry, sizeof entry) && entry[0] != AT_NULL; at += sizeof entry) {
    if (entry[0] == AT_SYSINFO_EHDR) replaceVdso(thread, entry[1]);
    const u64 shown = withoutRandomFeatures(entry[0], entry[1]);
    if (shown != entry[1]) writeMemory(thread, at + sizeof *entry, &shown, sizeof shown);
    if (entry[0] != AT_RANDOM) continue;
    bytes[0] = drawFrom(entropyOf(thread));
    bytes[1] = drawFrom(entropyOf(thread));
    writeMemory(thread, entry[1], bytes, sizeof bytes);
  }
}

/** Only the file name, because the directory differs between hosts. */
static void traceProgram(const Thread *thread) {
  char link[64], path[4096];
  snprintf(link, sizeof link, "/proc/%d/exe", thread->tid);
  const ssize_t length = readlink(link, path, sizeof path - 1);
  path[length < 0 ? 0 : length] = 0;
  noteBinary(thread, link);
  const char *slash = strrchr(path, '/');
  traceProcess(thread->process, "runs %s", slash == NULL ? path : slash + 1);
}

void startProgram(Thread *thread) {
  Process *process = thread->process;
  releaseVforkParent(process);
  process->handled = process->restarting = 0;
  process->usesSignalfd = false;
  forgetStreams(process);
  deletePosixTimers(process);
  thread->clearTid = 0;
  const Injection injection = beginInjection(thread);
  moveTo(&injection, wantedMachine(thread));
  traceProgram(thread);
  mapClocks(&injection);
  trapCounter(&injection);
  endInjection(&injection);
  resetRandomCpuState(thread->tid);
  changeAuxiliaryVector(thread);
  patchProgram(thread);
  setBreakpoints(thread);
}
