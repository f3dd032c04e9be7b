// Each machine's network interfaces: loopback, and one that connects to the other machines.
#ifndef NETWORK_INTERFACES_H
#define NETWORK_INTERFACES_H

#include "cluster/machine.h"

enum { LOOPBACK_INTERFACE = 1, MACHINES_INTERFACE, LAST_INTERFACE = MACHINES_INTERFACE, HARDWARE_ADDRESS = 6 };

typedef struct {
  const char *name;
  unsigned flags;
  int hardwareType, mtu, prefix;
  uint32_t address, broadcast, mask; // in network byte order
  unsigned char hardware[HARDWARE_ADDRESS];
} Interface;

Interface interfaceOf(const Machine *machine, int index);

#endif
