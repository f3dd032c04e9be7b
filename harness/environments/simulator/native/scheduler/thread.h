// Processes and threads of the simulated machines, and the waits of threads.
#ifndef SCHEDULER_THREAD_H
#define SCHEDULER_THREAD_H

#include <poll.h>
#include <stdbool.h>
#include <sys/types.h>
#include <sys/user.h>

#include "cluster/machine.h"

typedef struct user_regs_struct Registers;
typedef struct Thread Thread;

enum { KNOWN_STREAMS = 256 }; // descriptors below this number

typedef struct Process {
  int number; // by order of creation
  pid_t pid;
  int pidfd;
  Machine *machine;
  struct Process *parent;
  bool isAlive;
  bool isStopped; // by SIGSTOP
  bool usesSignalfd;
  int parentDeathSignal;
  Thread *vforkParent; // waits until this process calls exec or ends
  int threadCount, livingThreads;
  int status;                       // as `waitpid` gives it, when it has ended
  u64 ignored, handled, restarting; // signals, one bit each
  u64 startedAt;                    // by the monotonic clock of its machine
  bool knownStreams[KNOWN_STREAMS];
} Process;

typedef enum {
  RUNNABLE,
  ON_FUTEX,
  ON_DESCRIPTORS,
  ON_DISK, // which no signal interrupts
  ASLEEP,
  ON_SIGNAL,
  ON_CHILD, // in wait4 or waitid
  ON_VFORK, // until its child calls exec or ends
  LEAVING,  // the first thread of a process, which has ended before the others
  DEAD
} State;

/** Shared memory is known by its file, private memory by its process. */
typedef struct {
  u64 space, address;
} FutexKey;

/** The virtual time that a thread has spent in calls and readings of the clock. */
typedef struct {
  u64 busyTime; // less what its waits have made up for
  u64 sinceRest;
  u64 countedUntil, restsUntil;
  bool hasParked; // since its last turn
} Pace;

struct Thread {
  int number; // by order of creation in its process
  pid_t tid;
  Process *process;
  State state;
  u64 deadline;
  u64 wallDeadline; // the wall clock reading at which an absolute wait ends; 0: the wait is of another kind
  void (*atDeadline)(Thread *);
  u64 waitOrder; // the longest wait ends first

  Registers call;          // as the program made it
  void (*begin)(Thread *); // see `beginCall`
  /** Runs when the kernel has done the call; `result` is what it returned. */
  void (*finish)(Thread *, long result);
  bool stopsAtExit, isChanged, isRepeat;

  /** A call that is made again keeps the deadline of the first time, unless a signal handler waits in between. */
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
  bool looksAgain;                             // at its turn: another thread may have taken the bytes

  FutexKey futex;
  uint32_t futexBits;
  /** Signals that it waits for; in calls with a mask for their duration, the signals that this mask blocks. */
  u64 awaitedSignals;
  bool hasOwnMask;
  int signal; // is delivered when it goes on
  bool yields, mayEnd;
  Pace pace;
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
/** NULL: not one of ours, or dead. */
Thread *threadOf(pid_t tid);
Process *processOf(pid_t pid);
void forgetDeadThreads(void);
/** It belongs to the first process, with which the run ends. */
bool isController(const Thread *thread);
/** Its machine is frozen, or SIGSTOP holds it. */
bool isHeld(const Thread *thread);

/** `atDeadline` runs if nothing wakes it earlier. */
void park(Thread *thread, State state, u64 deadline, void (*atDeadline)(Thread *));
/** Ends a wait: the call returns `result`. */
void wake(Thread *thread, long result);
/** Ends a wait: the program makes the call once more. */
void wakeToRepeat(Thread *thread);

/** A thread has ended; the process as well, if it was the last one. */
void markThreadExited(Thread *thread);
void killProcess(Process *process);
void killMachine(Machine *machine);
/** Waits until all threads of a process that ends are gone. */
void reapProcess(Process *process);
/** The wait of a parent in vfork is over. */
void releaseVforkParent(Process *process);

/** A state of a thread that is not the one which was let run. */
void noticeOther(pid_t tid, int status);
/** The first stop of a new thread. */
void awaitFirstStop(pid_t tid);

#endif
