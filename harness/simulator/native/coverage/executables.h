// The programs that nodes run, the shared libraries that belong to them, and where their functions are in each process.
#ifndef COVERAGE_EXECUTABLES_H
#define COVERAGE_EXECUTABLES_H

#include "cluster/thread.h"
#include "coverage/function-table.h"
#include "support/posix.h"

/** A program, or one of its own shared libraries. */
typedef struct Executable {
  FileVersion file;
  char name[256];
  FunctionTable table;
  bool isInterpreter, hasSourceFiles;
  u64 calls; // of the processes that have loaded it
  struct Executable *next;
} Executable;

/** An executable in an address space. Child processes share it, as they inherit the breakpoints. */
typedef struct LoadedExecutable {
  Executable *executable;
  dev_t device; // differs between containers
  u64 relocation, loadedAt;
  int first, end;                   // the indexes of the functions that are mapped
  u64 inode;                        // of the mapping, which an overlay may number differently than the file
  uint8_t *watchStates;             // by function; see breakpoints.c
  struct LoadedExecutable *earlier; // NULL: this is the program
} LoadedExecutable;

/** The start of a function in a process. */
typedef struct {
  LoadedExecutable *loaded;
  Function *function;
  int index;
} Entry;

/** Of all runs that this simulator has served. */
extern Executable *executables;

static inline u64 addressOf(const LoadedExecutable *loaded, int index) {
  return loaded->executable->table.functions[index].address + loaded->relocation;
}

/** At this stage nearly all of its code is new, so none of it counts as rare. Most tools never get past it. */
static inline bool isStarting(const LoadedExecutable *loaded) {
  return now() < loaded->loadedAt + 100 * MILLISECONDS;
}

/** Call this at the end of `exec`. NULL unless the process belongs to the store. */
LoadedExecutable *loadProgram(Thread *thread);
/** Call this when `size` bytes of a file's code at `offset` have been mapped at `start`. NULL unless the file belongs to the store. */
LoadedExecutable *loadLibrary(Thread *thread, int descriptor, u64 offset, u64 start, u64 size);
/** False once the process has unloaded it, or has moved its code. */
bool isStillMapped(const Thread *thread, const LoadedExecutable *loaded);
/** Returns false if no function starts at this address. */
bool findEntry(const Process *process, u64 address, Entry *entry);

#endif
