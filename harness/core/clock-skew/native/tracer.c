#include "tracer.h"

#include <dirent.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <unistd.h>

#include "proc.h"
#include "syscalls.h"
#include "vdso.h"

typedef struct Thread {
  struct Thread *next;
  pid_t id, pid;
  PendingSyscall pending;
  // The remaining fields are set only on a process's main thread.
  Vdso vdso;
  const char *problem;
  bool isGo;
} Thread;

enum { SYSCALL_STOP = SIGTRAP | 0x80, EVENT_STOP = 128, STOPS_PER_BATCH = 64, POLL_US = 500, MAX_POLLS = 4000 };

static const long followOptions =
    PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACEEXEC | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK;

static Thread *threads;
static Skew skew;
static enum { LAUNCHED, ATTACHED, RELEASING } mode;

#define FOR_EACH_THREAD(thread) for (Thread *thread = threads; thread != NULL; thread = thread->next)

static Thread *findThread(pid_t id) {
  FOR_EACH_THREAD(thread) if (thread->id == id) return thread;
  return NULL;
}

static Thread *addThread(pid_t id, pid_t pid) {
  Thread *thread = malloc(sizeof *thread);
  if (thread == NULL) abort();
  *thread = (Thread){.next = threads, .id = id, .pid = pid, .vdso.memory = -1};
  return threads = thread;
}

static void removeThread(pid_t id) {
  Thread **link = &threads;
  while (*link != NULL && (*link)->id != id) link = &(*link)->next;
  Thread *thread = *link;
  if (thread == NULL) return;
  *link = thread->next;
  closeVdso(&thread->vdso);
  free(thread);
}

static const char *describeProblem(pid_t pid, const char *problem) {
  static char message[256];
  snprintf(message, sizeof message, "cannot skew the clock of %.32s (PID %d): %s", processName(pid), pid, problem);
  return message;
}

// For a process with a single thread that has just been forked or has just called exec.
static void patchNewProcess(Thread *process) {
  process->isGo = mode == ATTACHED && isGoBinary(process->pid);
  process->problem = openVdso(&process->vdso, process->pid);
  if (process->problem != NULL) return;
  if (mode != RELEASING) {
    process->problem = applyPatch(&process->vdso, &skew);
    return;
  }
  writeSkew(&process->vdso, &skew);
  removePatch(&process->vdso);
}

static void resume(Thread *thread, const Thread *process, long signal) {
  bool isPending = thread->pending.kind != NO_SYSCALL;
  if (mode == RELEASING && !isPending) {
    if (ptrace(PTRACE_DETACH, thread->id, 0, signal) == 0) removeThread(thread->id);
    return;
  }
  // A filter cannot be removed again, so attached processes stop at every system call instead. Go needs neither if it reads the
  // clock through the vDSO, because its timeouts are relative.
  bool stopsAtSyscalls = isPending || (mode == ATTACHED && process != NULL && !(GO_USES_VDSO && process->isGo));
  ptrace(stopsAtSyscalls ? PTRACE_SYSCALL : PTRACE_CONT, thread->id, 0, signal);
}

static void handleStop(pid_t id, int event, int signal) {
  Thread *thread = findThread(id);
  bool isNew = thread == NULL;
  if (isNew) thread = addThread(id, statusField(id, "Tgid"));
  if (event == PTRACE_EVENT_EXEC) {
    // A thread that calls exec takes over the ID of the main thread.
    unsigned long formerId;
    if (ptrace(PTRACE_GETEVENTMSG, id, 0, &formerId) == 0 && (pid_t)formerId != id) removeThread(formerId);
    thread->pending.kind = NO_SYSCALL;
  }
  if (event == PTRACE_EVENT_EXEC || (isNew && thread->pid == id)) patchNewProcess(thread);
  const Thread *process = findThread(thread->pid);
  if (event == PTRACE_EVENT_SECCOMP || signal == SYSCALL_STOP)
    handleSyscallStop(id, event == PTRACE_EVENT_SECCOMP, process == NULL ? -1 : process->vdso.memory, &thread->pending, &skew);
  if (event == EVENT_STOP && signal != SIGTRAP && mode != RELEASING) ptrace(PTRACE_LISTEN, id, 0, 0);
  else resume(thread, process, event == 0 && signal != SYSCALL_STOP ? signal : 0);
}

// Returns false if no thread that matches has stopped or exited.
static bool handleNext(idtype_t type, pid_t id) {
  siginfo_t info = {0};
  if (waitid(type, id, &info, WEXITED | WNOHANG | WNOWAIT | __WALL) != 0 || info.si_pid == 0) return false;
  // A group stop is not consumed. Its signal then stays in /proc/PID/stat, where it tells a paused process from a brief ptrace stop.
  bool isGroupStop = info.si_code == CLD_TRAPPED && info.si_status >> 8 == EVENT_STOP && (info.si_status & 0xff) != SIGTRAP;
  if (!isGroupStop && (waitid(P_PID, info.si_pid, &info, WEXITED | WNOHANG | __WALL) != 0 || info.si_pid == 0)) return true;
  if (info.si_code == CLD_TRAPPED) handleStop(info.si_pid, info.si_status >> 8, info.si_status & 0xff);
  else removeThread(info.si_pid);
  return true;
}

bool handleStops(void) {
  for (int i = 0; i < STOPS_PER_BATCH; i++)
    if (!handleNext(P_ALL, 0)) return false;
  return true;
}

bool isTracing(void) { return threads != NULL; }

const char *followLauncher(pid_t pid) {
  if (ptrace(PTRACE_SEIZE, pid, 0, followOptions | PTRACE_O_TRACESECCOMP) != 0)
    return errno == EPERM ? "ptrace is not permitted (see kernel.yama.ptrace_scope)" : strerror(errno);
  addThread(pid, pid);
  return NULL;
}

// Repeats until it finds no new thread, since untraced threads can start more.
static const char *seizeThreads(pid_t pid) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/task", pid);
  const char *problem = NULL;
  for (bool foundNew = true; foundNew && problem == NULL;) {
    foundNew = false;
    DIR *tasks = opendir(path);
    if (tasks == NULL) break;
    for (struct dirent *entry; problem == NULL && (entry = readdir(tasks)) != NULL;) {
      pid_t id = atoi(entry->d_name);
      if (id == 0 || findThread(id) != NULL) continue;
      long tracer = ptrace(PTRACE_SEIZE, id, 0, followOptions) == 0 ? getpid() : statusField(id, "TracerPid");
      if (tracer == getpid()) foundNew = addThread(id, pid) != NULL;
      else if (!hasExited(id)) problem = tracer > 0 ? "a debugger is attached to it" : "ptrace is not permitted";
    }
    closedir(tasks);
  }
  return problem;
}

// Resumes a stopped thread with the signal that it was about to receive, unless its process is paused.
static bool resumeBriefly(pid_t id) {
  siginfo_t info;
  if (ptrace(PTRACE_GETSIGINFO, id, 0, &info) != 0) return false;
  bool isEvent = info.si_code >> 8 == EVENT_STOP;
  if (isEvent && info.si_signo != SIGTRAP) return false;
  return ptrace(PTRACE_CONT, id, 0, isEvent ? 0L : (long)info.si_signo) == 0;
}

// Afterwards no thread runs user code until its stop is handled, and none is inside the bytes that the patch replaces.
static bool stopThreads(const Thread *process) {
  FOR_EACH_THREAD(thread) if (thread->pid == process->pid) ptrace(PTRACE_INTERRUPT, thread->id, 0, 0);
  int polls = 0;
  FOR_EACH_THREAD(thread) {
    if (thread->pid != process->pid) continue;
    for (uint64_t address; !resumeAddress(thread->id, &address) || isInsideJump(&process->vdso, address);) {
      if (++polls > MAX_POLLS) return false;
      bool movesOn = address != 0 && resumeBriefly(thread->id);
      usleep(POLL_US);
      if (movesOn) ptrace(PTRACE_INTERRUPT, thread->id, 0, 0);
    }
  }
  return true;
}

const char *attachProcess(pid_t pid) {
  const Thread *known = findThread(pid);
  if (known != NULL && known->vdso.memory >= 0 && known->problem == NULL && mode == ATTACHED) return NULL;
  mode = ATTACHED;
  const char *problem = seizeThreads(pid);
  Thread *process = findThread(pid);
  if (problem == NULL && process == NULL) problem = "its main thread has exited";
  if (problem == NULL) problem = openVdso(&process->vdso, pid);
  if (problem == NULL) problem = stopThreads(process) ? applyPatch(&process->vdso, &skew) : "its threads did not stop";
  if (process != NULL) {
    process->problem = problem;
    process->isGo = isGoBinary(pid);
  }
  return problem == NULL || (hasExited(pid) && statusField(pid, "Threads") <= 1) ? NULL : describeProblem(pid, problem);
}

void releaseProcesses(void) {
  changeSkew(&(Skew){0});
  if (mode == LAUNCHED) return;
  mode = RELEASING;
  // A process that does not stop keeps the patch, which now shows the true time.
  FOR_EACH_THREAD(process) if (process->vdso.memory >= 0 && stopThreads(process)) removePatch(&process->vdso);
  FOR_EACH_THREAD(process) {
    closeVdso(&process->vdso);
    process->problem = NULL;
    ptrace(PTRACE_INTERRUPT, process->id, 0, 0);
  }
  // Threads of a frozen container detach when it thaws, or when the tracer exits.
  for (int polls = 0; polls < MAX_POLLS && (handleStops() || isTracing()); polls++) usleep(POLL_US);
}

const Skew *currentSkew(void) { return &skew; }

void changeSkew(const Skew *next) {
  skew = *next;
  FOR_EACH_THREAD(process) if (process->vdso.memory >= 0 && process->problem == NULL) writeSkew(&process->vdso, &skew);
}

const char *readOffset(int64_t *offset) {
  Skew seen = skew;
  FOR_EACH_THREAD(process) {
    const char *problem = isSkewed(&skew) ? process->problem : NULL;
    if (process->problem == NULL && process->vdso.memory >= 0) {
      PatchState state = readSkew(&process->vdso, &seen);
      if (state == UNPATCHED || memcmp(&seen, &skew, sizeof skew) != 0) problem = "its vDSO does not contain the patch";
    }
    if (problem != NULL && !hasExited(process->pid)) return describeProblem(process->pid, problem);
  }
  int64_t now = trueTime();
  *offset = skewedTime(now, &seen) - now;
  return NULL;
}
