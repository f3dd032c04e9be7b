#include "network/addresses.h"

#include <linux/netlink.h>
#include <netinet/in.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tracing/tracee.h"

/** Other simulators may use the same names where there are no namespaces. */
static const char *prefix(void) {
  static char text[16];
  if (text[0] == 0) snprintf(text, sizeof text, "sim%08x.", (unsigned)getpid());
  return text;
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

void returnAddress(const Thread *thread, SocketAddress place, u64 to, u64 sizeAddress, socklen_t room) {
  const struct sockaddr_in internet = {
      .sin_family = AF_INET, .sin_addr.s_addr = place.address, .sin_port = htons((uint16_t)place.port)};
  const struct sockaddr_nl kernel = {.nl_family = AF_NETLINK, .nl_pid = (unsigned)place.port};
  const bool isKernel = place.address == KERNEL_ADDRESS;
  const socklen_t size = isKernel ? sizeof kernel : sizeof internet;
  if (to == 0) return;
  writeMemory(thread, to, isKernel ? (const void *)&kernel : &internet, room < size ? room : size);
  writeMemory(thread, sizeAddress, &size, sizeof size);
}

int readAddress(const Thread *thread, u64 from, u64 size, SocketAddress *place) {
  struct sockaddr_in address = {0};
  if (from == 0 || !readMemory(thread, from, &address, size < sizeof address ? size : sizeof address)) return 0;
  *place = (SocketAddress){address.sin_addr.s_addr, ntohs(address.sin_port)};
  return address.sin_family;
}

void markSocket(int socket, SocketKind kind) {
  const int priority = kind;
  setsockopt(socket, SOL_SOCKET, SO_PRIORITY, &priority, sizeof priority);
}

SocketKind socketKind(int socket) {
  int priority = 0;
  socklen_t size = sizeof priority;
  getsockopt(socket, SOL_SOCKET, SO_PRIORITY, &priority, &size);
  return priority >= KERNEL_MESSAGES ? (SocketKind)priority : NOT_INTERNET;
}

u64 inodeOf(int socket) {
  struct stat file = {0};
  fstat(socket, &file);
  return file.st_ino;
}
