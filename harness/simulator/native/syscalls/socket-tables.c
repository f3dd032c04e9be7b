#include "syscalls/socket-tables.h"

#include <dirent.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "network/socket-state.h"
#include "support/fail.h"
#include "support/posix.h"
#include "syscalls/file-numbers.h"

#define IPV4_HEADING "  sl  local_address rem_address   "
#define IPV6_HEADING "  sl  local_address                         remote_address                        "
#define COLUMNS "st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode"

typedef struct {
  const char *name, *heading;
  int protocol; // 0: Unix sockets
  bool isIpv6;
} SocketTable;

static const SocketTable tables[] = {
    {"tcp", IPV4_HEADING COLUMNS, IPPROTO_TCP, false},
    {"tcp6", IPV6_HEADING COLUMNS, IPPROTO_TCP, true},
    {"udp", IPV4_HEADING COLUMNS " ref pointer drops", IPPROTO_UDP, false},
    {"udp6", IPV6_HEADING COLUMNS " ref pointer drops", IPPROTO_UDP, true},
    {"unix", "Num       RefCount Protocol Flags    Type St Inode Path", 0, false},
};

typedef struct {
  const SocketTable *table;
  const Thread *reader;
  Text *text;
  u64 *seen; // inodes, since several descriptors may lead to one socket
  int seenCount, rowCount;
} Listing;

static unsigned long long shownInode(const Listing *listing, const struct stat *status) {
  return fileNumber(listing->reader, status->st_dev, status->st_ino);
}

static void appendAddress(const Listing *listing, SocketAddress address) {
  const struct in6_addr ipv6 = ipv6Of(address.address);
  for (int i = 0; i < 4 && listing->table->isIpv6; i++) appendText(listing->text, "%08X", ipv6.s6_addr32[i]);
  if (!listing->table->isIpv6) appendText(listing->text, "%08X", address.address);
  appendText(listing->text, ":%04X ", address.port);
}

static void appendInternetRow(Listing *listing, const Socket *socket, int borrowed, const struct stat *status) {
  const bool isStream = socket->kind == INTERNET_STREAM;
  const SocketAddress own = ownAddress(listing->reader->process->machine, socket, borrowed);
  SocketAddress peer;
  const bool isConnected = peerAddress(socket, &peer);
  const int state = isStream ? tcpState(socket->end, borrowed) : isConnected ? TCP_ESTABLISHED : TCP_CLOSE;
  if (isStream ? state == TCP_CLOSE : own.port == 0) return;
  int unread = 0;
  ioctl(borrowed, FIONREAD, &unread);
  appendText(listing->text, "%4d: ", listing->rowCount++);
  appendAddress(listing, own);
  appendAddress(listing, peer);
  appendText(listing->text, "%02X %08zX:%08X 00:00000000 00000000 %5u        0 %llu 1 0000000000000000 %s\n", state,
             socket->end == NULL ? 0 : socket->end->peer->queued, unread, status->st_uid, shownInode(listing, status),
             isStream ? "100 0 0 10 0" : "0");
}

static void appendUnixRow(const Listing *listing, int borrowed, const struct stat *status) {
  enum { ACCEPTS_CONNECTIONS = 1 << 16, UNCONNECTED = 1, CONNECTED = 3 };
  UnixName own = {.size = sizeof own.name}, peer = own;
  int type = 0;
  if (getsockname(borrowed, (void *)&own.name, &own.size) != 0 || own.name.sun_family != AF_UNIX) return;
  getsockopt(borrowed, SOL_SOCKET, SO_TYPE, &type, &(socklen_t){sizeof type});
  appendText(listing->text, "0000000000000000: 00000002 00000000 %08X %04X %02X %5llu",
             isListening(borrowed) ? ACCEPTS_CONNECTIONS : 0, type,
             getpeername(borrowed, (void *)&peer.name, &peer.size) == 0 ? CONNECTED : UNCONNECTED,
             shownInode(listing, status));
  const int length = (int)(own.size - offsetof(struct sockaddr_un, sun_path));
  if (length > 0 && own.name.sun_path[0] == 0) own.name.sun_path[0] = '@';
  appendText(listing->text, "%s%.*s\n", length > 0 ? " " : "", length, own.name.sun_path);
}

static void listDescriptor(Listing *listing, const Process *process, int descriptor) {
  CLOSED_AT_END borrowed = (int)syscall(SYS_pidfd_getfd, process->pidfd, descriptor, 0);
  struct stat status;
  if (fstat(borrowed, &status) != 0 || !S_ISSOCK(status.st_mode)) return;
  for (int i = 0; i < listing->seenCount; i++)
    if (listing->seen[i] == status.st_ino) return;
  listing->seen = grow(listing->seen, listing->seenCount, sizeof *listing->seen);
  listing->seen[listing->seenCount++] = status.st_ino;
  const Socket *socket = findSocket(status.st_ino);
  const SocketTable *table = listing->table;
  if (socket == NULL && table->protocol == 0) appendUnixRow(listing, borrowed, &status);
  if (socket != NULL && socket->kind != KERNEL_MESSAGES && socket->protocol == table->protocol && socket->isIpv6 == table->isIpv6)
    appendInternetRow(listing, socket, borrowed, &status);
}

/** The kernel lists descriptors in ascending order. */
static void listProcess(Listing *listing, const Process *process) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/fd", process->pid);
  DIR *descriptors = opendir(path);
  if (descriptors == NULL) return;
  for (const struct dirent *entry; (entry = readdir(descriptors)) != NULL;)
    if (entry->d_name[0] != '.') listDescriptor(listing, process, atoi(entry->d_name));
  closedir(descriptors);
}

bool writeSocketTable(const Thread *reader, const char *name, Text *text) {
  Listing listing = {.reader = reader, .text = text};
  for (size_t i = 0; i < sizeof tables / sizeof *tables; i++)
    if (strcmp(name, tables[i].name) == 0) listing.table = &tables[i];
  if (listing.table == NULL) return false;
  appendText(text, "%s\n", listing.table->heading);
  for (int i = 0; i < processCount; i++)
    if (processes[i]->isAlive && processes[i]->machine == reader->process->machine) listProcess(&listing, processes[i]);
  free(listing.seen);
  return true;
}
