// The kernel's filter, which keeps everything but the packets between a node and its peers out of the capture.

#pragma once

#include <stdbool.h>

// Accepts outgoing TCP and UDP to these IPv4 and IPv6 addresses, outgoing broadcasts and multicasts, and the start of what arrives from
// these addresses. Rejects `ignoredPort`, and TCP segments that only acknowledge. The ports of fragments are left to the reader. On
// failure, sets errno.
bool attachFilter(int packetSocket, unsigned ignoredPort, char **addresses, int addressCount);
