#include "network/addresses.h"

#include <linux/netlink.h>
#include <netinet/in.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "support/fail.h"
#include "support/hash-table.h"
#include "support/per-run.h"
#include "tracing/tracee.h"

static char prefixText[16];

void renewSocketNames(void) {
  static unsigned count;
  snprintf(prefixText, sizeof prefixText, "sim%06x%02x.", (unsigned)getpid() & 0xffffff, count++ & 0xff);
}

/** Keeps the names from colliding with earlier runs and, without namespaces, with other simulators. */
static const char *prefix(void) {
  if (prefixText[0] == 0) renewSocketNames();
  return prefixText;
}

UnixName unixNameOf(const char *kind, SocketAddress place) {
  UnixName result = {.name.sun_family = AF_UNIX};
  const int length = snprintf(result.name.sun_path + 1, sizeof result.name.sun_path - 1, "%s%s#%u#%d", prefix(), kind,
                              place.address, place.port);
  result.size = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + 1 + (size_t)length);
  return result;
}

bool addressOfName(const UnixName *name, SocketAddress *place) {
  char text[sizeof name->name.sun_path + 1] = "";
  const size_t start = offsetof(struct sockaddr_un, sun_path) + 1;
  if (name->size <= start || name->size > sizeof name->name) return false;
  memcpy(text, name->name.sun_path + 1, name->size - start);
  const char *numbers = strchr(text, '#');
  return strncmp(text, prefix(), strlen(prefix())) == 0 && numbers != NULL &&
         sscanf(numbers, "#%u#%d", &place->address, &place->port) == 2;
}

int numberOfName(const UnixName *name) {
  SocketAddress place;
  int number;
  const size_t start = 1 + strlen(prefix()) + 1;
  return addressOfName(name, &place) && sscanf(name->name.sun_path + start, "%d#", &number) == 1 ? number : -1;
}

static PER_RUN Table portOwners;

void shareLocalhostPort(Machine *owner, int port) {
  *(Machine **)ensureRecord(&portOwners, (u64)port, 0, sizeof owner) = owner;
}

Machine *ownerOfPort(int port) {
  Machine **owner = findRecord(&portOwners, (u64)port, 0);
  return owner == NULL ? NULL : *owner;
}

bool isOnLoopback(SocketAddress address) {
  return ntohl(address.address) >> 24 == IN_LOOPBACKNET;
}

Machine *destinationOf(Machine *from, SocketAddress address) {
  Machine *owner = isOnLoopback(address) ? ownerOfPort(address.port) : NULL;
  return owner != NULL ? owner : machineAt(from, address.address);
}

void listListeningPorts(int machineNumber, bool onLoopback, Text *ports) {
  enum { ACCEPTS_CONNECTIONS = 1 << 16 };
  char line[512], start[32];
  FILE *sockets = fopen("/proc/net/unix", "re");
  if (sockets == NULL) failCall("/proc/net/unix");
  snprintf(start, sizeof start, "@%sT%d.", prefix(), machineNumber);
  while (fgets(line, sizeof line, sockets) != NULL) {
    const char *name = strstr(line, start);
    unsigned flags;
    SocketAddress place;
    if (name == NULL || sscanf(line, "%*s %*s %*s %x", &flags) != 1 || (flags & ACCEPTS_CONNECTIONS) == 0) continue;
    if (sscanf(name, "%*[^#]#%u#%d", &place.address, &place.port) != 2) continue;
    const bool isHidden = isOnLoopback(place) && ownerOfPort(place.port) != &machines[machineNumber];
    if (isHidden == onLoopback) appendText(ports, "%d\n", place.port);
  }
  fclose(sockets);
}

static const unsigned char mappedPrefix[12] = {[10] = 0xff, 0xff};

struct in6_addr ipv6Of(uint32_t address) {
  if (address == INADDR_ANY) return in6addr_any;
  if (address == IPV6_LOOPBACK) return in6addr_loopback;
  struct in6_addr mapped;
  memcpy(mapped.s6_addr, mappedPrefix, sizeof mappedPrefix);
  memcpy(mapped.s6_addr + sizeof mappedPrefix, &address, sizeof address);
  return mapped;
}

void returnAddress(const Thread *thread, SocketAddress address, bool isIpv6, u64 to, u64 sizeAddress) {
  union {
    struct sockaddr_in ipv4;
    struct sockaddr_in6 ipv6;
    struct sockaddr_nl kernel;
  } result;
  socklen_t size = sizeof result.ipv4, room;
  if (to == 0 || !readMemory(thread, sizeAddress, &room, sizeof room)) return;
  memset(&result, 0, sizeof result);
  if (address.address == KERNEL_ADDRESS) {
    result.kernel = (struct sockaddr_nl){.nl_family = AF_NETLINK, .nl_pid = (unsigned)address.port};
    size = sizeof result.kernel;
  } else if (isIpv6) {
    result.ipv6 = (struct sockaddr_in6){.sin6_family = AF_INET6, .sin6_port = htons((uint16_t)address.port)};
    result.ipv6.sin6_addr = ipv6Of(address.address);
    size = sizeof result.ipv6;
  } else {
    result.ipv4 = (struct sockaddr_in){AF_INET, htons((uint16_t)address.port), {address.address}, {0}};
  }
  writeMemory(thread, to, &result, room < size ? room : size);
  writeMemory(thread, sizeAddress, &size, sizeof size);
}

int readAddress(const Thread *thread, u64 from, u64 size, SocketAddress *address) {
  union {
    struct sockaddr_in ipv4;
    struct sockaddr_in6 ipv6;
  } given;
  memset(&given, 0, sizeof given);
  *address = (SocketAddress){0, 0};
  if (from == 0 || !readMemory(thread, from, &given, size < sizeof given ? size : sizeof given)) return 0;
  *address = (SocketAddress){given.ipv4.sin_addr.s_addr, ntohs(given.ipv4.sin_port)};
  if (given.ipv4.sin_family != AF_INET6) return given.ipv4.sin_family;
  const struct in6_addr *ipv6 = &given.ipv6.sin6_addr;
  memcpy(&address->address, ipv6->s6_addr + sizeof mappedPrefix, sizeof address->address);
  if (IN6_IS_ADDR_LOOPBACK(ipv6)) address->address = IPV6_LOOPBACK;
  return IN6_IS_ADDR_UNSPECIFIED(ipv6) || IN6_IS_ADDR_LOOPBACK(ipv6) || IN6_IS_ADDR_V4MAPPED(ipv6) ? AF_INET : AF_INET6;
}

int readDestination(const Thread *thread, u64 from, u64 size, SocketAddress *address) {
  const int family = readAddress(thread, from, size, address);
  struct sockaddr_in6 given;
  if (family != AF_INET || address->address != INADDR_ANY) return family;
  const bool isIpv6 = size >= sizeof given && readMemory(thread, from, &given, sizeof given) &&
                      given.sin6_family == AF_INET6 && IN6_IS_ADDR_UNSPECIFIED(&given.sin6_addr);
  address->address = isIpv6 ? IPV6_LOOPBACK : htonl(INADDR_LOOPBACK);
  return family;
}
