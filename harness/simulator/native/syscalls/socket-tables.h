// The tables of a machine's sockets in /proc/net.
#ifndef SYSCALLS_SOCKET_TABLES_H
#define SYSCALLS_SOCKET_TABLES_H

#include "cluster/thread.h"
#include "support/text.h"

/** `name` is `tcp`, `tcp6`, `udp`, `udp6` or `unix`. Returns false for any other. */
bool writeSocketTable(const Thread *reader, const char *name, Text *text);

#endif
