// The machines of the simulated cluster. The first is `lab`, where the program from the command line runs.
#ifndef CLUSTER_MACHINE_H
#define CLUSTER_MACHINE_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/clock.h"

enum { MAX_MACHINES = 64 };

typedef struct Machine {
  int number;
  char name[48];
  uint32_t address; // in network byte order
  bool isFrozen;
  u64 random; // separate, so that a new reader of random numbers changes no other machine
  int nextPort;
  int mounts; // a descriptor of its mount namespace; -1: it shares that of the simulator
  MachineClock *clock;
  struct Disk *disk; // NULL: it never loses power
  bool isOff;
  unsigned reboots;
} Machine;

extern Machine machines[MAX_MACHINES];
extern int machineCount;

/** The machine of that name, made if there is none yet. */
Machine *machineNamed(const char *name);
/** NULL: there is none. */
Machine *existingMachine(const char *name);
/** As seen by a program on `from`; NULL: no machine has that address. */
Machine *machineAt(Machine *from, uint32_t address);
bool isLab(const Machine *machine);
/** `10.0.0.2`, valid until the next call. */
const char *addressText(const Machine *machine);
/** Starts a machine that was off: it gets a new boot ID, and its monotonic clock starts again. */
void bootMachine(Machine *machine);
/** A port for a socket that asked for none. */
int takePort(Machine *machine);

#endif
