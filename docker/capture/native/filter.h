// The kernel's filter, which keeps everything but a node's packets to its peers out of the capture.

#pragma once

#include <stdbool.h>

// Accepts outgoing TCP and UDP to these IPv4 and IPv6 addresses, and outgoing broadcasts and multicasts. Rejects `ignoredPort`,
// and TCP segments that only acknowledge. The ports of fragments are left to the reader. On failure, sets errno.
bool attachFilter(int packetSocket, unsigned ignoredPort, char **addresses, int addressCount);
