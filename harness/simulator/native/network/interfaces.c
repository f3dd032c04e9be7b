#include "network/interfaces.h"

#include <arpa/inet.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <string.h>

Interface interfaceOf(const Machine *machine, int index) {
  const bool isLoopback = index == LOOPBACK_INTERFACE;
  const int prefix = isLoopback ? 8 : 24;
  const uint32_t mask = htonl(~0u << (32 - prefix));
  Interface interface = {
      .name = isLoopback ? "lo" : "eth0",
      .flags = IFF_UP | IFF_RUNNING | (isLoopback ? IFF_LOOPBACK : IFF_BROADCAST | IFF_MULTICAST),
      .hardwareType = isLoopback ? ARPHRD_LOOPBACK : ARPHRD_ETHER,
      .mtu = isLoopback ? 65536 : 1500,
      .prefix = prefix,
      .address = isLoopback ? htonl(INADDR_LOOPBACK) : machine->address,
      .mask = mask,
  };
  interface.broadcast = interface.address | ~mask;
  if (!isLoopback) {
    interface.hardware[0] = 2; // a locally administered address
    memcpy(interface.hardware + 2, &machine->address, sizeof machine->address);
  }
  return interface;
}
