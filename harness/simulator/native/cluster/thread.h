// The simulated nodes' processes and threads.
#ifndef CLUSTER_THREAD_H
#define CLUSTER_THREAD_H

#include <poll.h>
#include <stdbool.h>
#include <sys/types.h>

#include "arch/arch.h"
#include "cluster/machine.h"

typedef struct Thread Thread;

enum { KNOWN_STREAMS = 256 }; // descriptors below this number

/** What a process on the controller may still do while time stands still; see blocking/allowance.h. */
typedef struct {
  u64 size, left, moment;
} Allowance;

typedef struct Process {
  int number;          // by order of creation
  int numberOnMachine; // for the trace
  pid_t pid;
  int pidfd;
  Machine *machine;
  struct Process *parent;
  const struct Container *container; // NULL: it sees the host's files
  const struct Process *tool;        // the adapter's command that it belongs to; NULL: it belongs to the store
  bool isAlive;
  bool isStopped; // by SIGSTOP
  bool usesSignalfd, usesTerminal;
  bool isSubreaper; // adopts the orphans among its descendants
  int parentDeathSignal;
  Thread *vforkParent; // waits until this process calls exec or ends
  int threadCount, livingThreads;
  int status;                       // its `waitpid` status, once it has exited
  u64 endedAt;                      // 0 once `child-crashes` has listed it
  u64 ignored, handled, restarting; // signals, one bit each
  u64 startedAt;                    // by the monotonic clock of its machine
  u64 cpuTime, childrenCpuTime;     // see cluster/cpu-time.h; only children that it has waited for count
  bool knownStreams[KNOWN_STREAMS];
  Stream ownEntropy; // on the controller
  Allowance allowance;
  struct LoadedExecutable *executable; // NULL: it does not belong to the store
  struct Program *program;             // NULL: it is not in an inspection's journal
} Process;

typedef enum {
  RUNNABLE,
  ON_FUTEX,
  ON_DESCRIPTORS,
  ON_DISK, // not interruptible by signals
  ASLEEP,
  ON_SIGNAL,
  ON_CHILD, // in wait4 or waitid
  ON_VFORK, // until its child calls exec or ends
  LEAVING,  // a main thread that has exited before the other threads
  DEAD
} State;

/** Shared memory is identified by its file, and private memory by its process. */
typedef struct {
  u64 space, address;
} FutexKey;

/** The virtual time that a thread has spent in system calls and clock reads. */
typedef struct {
  u64 busyTime; // reduced by time spent blocked
  u64 sinceRest;
  u64 countedUntil, restsUntil;
  unsigned yieldCount; // since its last other call
  bool hasParked;      // since its last turn
} Pace;

struct Thread {
  int number; // by order of creation in its process
  pid_t tid;
  Process *process;
  State state;
  u64 deadline;
  u64 wallDeadline; // the wall clock reading at which an absolute wait ends; 0: the wait is of another kind
  void (*atDeadline)(Thread *);
  u64 waitOrder; // the longest waiter is woken first

  Registers call;          // as the program made it
  void (*begin)(Thread *); // see `beginCall`
  /** Runs when the kernel has done the call; `result` is what it returned. */
  void (*finish)(Thread *, long result);
  bool stopsAtExit, isChanged, isRepeat;

  /** A restarted call keeps its original deadline, unless a signal handler blocks in between. */
  struct {
    Registers call;
    u64 deadline;
    size_t written;
  } kept;
  size_t written;    // bytes or messages that a call in several parts has transferred so far
  struct Sync *sync; // in progress

  struct pollfd *watched; // borrowed descriptors
  int watchedCount;
  void (*whenReady)(Thread *, int readyCount); // 0: the time is up
  bool looksAgain;                             // poll again at its turn: the data may be gone

  FutexKey futex;
  uint32_t futexBits;
  /** Signals that it waits for; in calls with a mask for their duration, the signals that this mask blocks. */
  u64 awaitedSignals;
  bool hasOwnMask;
  int signal; // delivered when it resumes
  bool yields, mayEnd;
  bool isResultInspected, hasWaited; // see inspection/
  Pace pace;
  u64 cpuTime;
  u64 excludedCpus; // by `sched_setaffinity`
  u64 heldAt;             // the function at whose start it was last held
  unsigned long loopTime; // CPU time of its interrupted turns since its last call
  u64 clearTid;           // an address that the kernel clears, and whose waiters wake, when the thread ends
};

/** In order of creation. Dead ones stay until `forgetDeadThreads`. */
extern Thread **threads;
extern int threadCount;
extern Process **processes;
extern int processCount;

Process *addProcess(pid_t pid, Machine *machine, Process *parent);
Thread *addThread(pid_t tid, Process *process);
/** Returns NULL if the thread is unknown or dead. */
Thread *threadOf(pid_t tid);
Process *processOf(pid_t pid);
void forgetDeadThreads(void);
/** Whether it belongs to the first process, whose exit ends the run. */
bool isController(const Thread *thread);
static inline bool isOnController(const Thread *thread) {
  return isControllerMachine(thread->process->machine);
}
/** Whether it works for a command such as a health check. A daemon that outlives the command belongs to the store. */
static inline bool isTool(const Thread *thread) {
  return thread->process->tool != NULL && thread->process->tool->isAlive;
}

/** A container's processes see only the processes on their own machine. */
static inline bool canSee(const Process *process, const Process *other) {
  return process->container == NULL || process->machine == other->machine;
}

static inline Party partyOf(const Thread *thread) {
  return isOnController(thread) ? CONTROLLER : NODES;
}
/** The source of the random bytes that the thread reads. */
Stream *entropyOf(const Thread *thread);
/** Like `expectMoment`, for one of the thread's deadlines. The controller's deadlines never interrupt a node. */
void expectDeadline(const Thread *thread, u64 deadline);
/** Whether its machine is frozen or its process is stopped by SIGSTOP. */
bool isHeld(const Thread *thread);

#endif
