// The machines in the simulated cluster. The first is `controller`, which runs the command given on the command line.
#ifndef CLUSTER_MACHINE_H
#define CLUSTER_MACHINE_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/clock.h"
#include "cluster/streams.h"

enum { MAX_MACHINES = 64 };

/** The controller machine is scheduled separately from all others; see scheduler/controller.h. */
typedef enum { NODES, CONTROLLER } Party;

typedef struct Machine {
  int number;
  char name[48], hostname[65];
  char *aliases; // each preceded by a space; NULL: none
  char *hiddenNames[MAX_MACHINES]; // likewise, by machine: the names that do not lead there from this one
  char *extraHosts; // lines that only its own /etc/hosts has; NULL: none
  uint32_t address; // in network byte order
  bool isNameTaken; // its name resolves to another machine
  bool isUnlisted;  // the DNS server does not know it, like a stopped container
  bool usesDns;     // as in a container, its /etc/hosts has no other machine
  bool isFrozen;
  Stream entropy, scheduling, pauses, diskStream;
  int processCount; // including those that have exited
  int nextPort;
  int mounts; // its mount namespace's descriptor; -1 if it shares the simulator's
  int ipc;    // likewise, for its IPC namespace
  MachineClock *clock;
  struct Disk *disk; // NULL: it never loses power
  bool isOff;
  unsigned reboots;
  u64 killedAt;
} Machine;

extern Machine machines[MAX_MACHINES];
extern int machineCount;

/** Returns the machine with this name, creating it if necessary. */
Machine *machineNamed(const char *name);
/** Returns NULL if there is none. */
Machine *existingMachine(const char *name);
/** Resolves an address as seen from `from`. Returns NULL if no machine has it. */
Machine *machineAt(Machine *from, uint32_t address);
static inline bool isControllerMachine(const Machine *machine) {
  return machine->number == 0;
}
/** `10.0.0.2`, valid until the next call. */
const char *addressText(const Machine *machine);
/** Starts a machine that was off: it gets a new boot ID, and its monotonic clock starts again. */
void bootMachine(Machine *machine);
/** Allocates an ephemeral port. */
int takePort(Machine *machine);

#endif
