#include "cluster/machine.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "sandbox/mounts.h"
#include "support/fail.h"
#include "support/per-run.h"

enum { FIRST_PORT = 32768, LAST_PORT = 60999, CONTROLLER_LAST_BYTE = 100 };

PER_RUN Machine machines[MAX_MACHINES];
PER_RUN int machineCount;

Machine *existingMachine(const char *name) {
  for (int i = 0; i < machineCount; i++)
    if (strcmp(machines[i].name, name) == 0) return &machines[i];
  return NULL;
}

Machine *machineNamed(const char *name) {
  Machine *known = existingMachine(name);
  if (known != NULL) return known;
  if (machineCount == MAX_MACHINES) fail("at most %d nodes can be simulated", MAX_MACHINES);
  Machine *machine = &machines[machineCount];
  *machine = (Machine){
      .number = machineCount,
      .address = htonl(0x0a000000u + (uint32_t)(machineCount == 0 ? CONTROLLER_LAST_BYTE : machineCount)),
      .entropy = streamOf(ENTROPY, (u64)machineCount, 0),
      .scheduling = streamOf(SCHEDULING, (u64)machineCount, 0),
      .pauses = streamOf(PAUSES, (u64)machineCount, 0),
      .diskStream = streamOf(DISK, (u64)machineCount, 0),
      .nextPort = FIRST_PORT,
      .clock = clockOfMachine(machineCount),
      .mounts = openMounts(),
      .ipc = openIpcNamespace(),
  };
  snprintf(machine->name, sizeof machine->name, "%s", name);
  snprintf(machine->hostname, sizeof machine->hostname, "%s", name);
  machineCount++;
  return machine;
}

static bool isLoopback(uint32_t address) {
  return address == 0 || ntohl(address) >> 24 == 127;
}

Machine *machineAt(Machine *from, uint32_t address) {
  if (isLoopback(address)) return from;
  for (int i = 0; i < machineCount; i++)
    if (machines[i].address == address) return &machines[i];
  return NULL;
}

const char *addressText(const Machine *machine) {
  return inet_ntoa((struct in_addr){machine->address});
}

void bootMachine(Machine *machine) {
  Dial *monotonic = &machine->clock->monotonic;
  *monotonic = (Dial){UPTIME_AFTER_BOOT, now(), monotonic->rate};
  machine->isOff = false;
  machine->reboots++;
}

int takePort(Machine *machine) {
  const int port = machine->nextPort;
  machine->nextPort = port == LAST_PORT ? FIRST_PORT : port + 1;
  return port;
}
