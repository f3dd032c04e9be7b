// Docker's embedded DNS server. Proxies such as nginx and HAProxy ask it directly instead of reading /etc/hosts.
#ifndef NETWORK_DNS_H
#define NETWORK_DNS_H

#include <stddef.h>

#include "network/addresses.h"

/** Enough for the longest question and an address of every machine. */
enum { MAX_DNS_REPLY = 272 + 16 * MAX_MACHINES };

bool isDnsServer(SocketAddress address);
/** Returns the size of the reply, or 0 if the query is malformed and gets none. */
size_t answerDnsQuery(Machine *from, const unsigned char *query, size_t size, unsigned char reply[MAX_DNS_REPLY]);

#endif
