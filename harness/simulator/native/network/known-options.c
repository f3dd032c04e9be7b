#include "network/known-options.h"

#include <linux/netlink.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

// Some C libraries lack these.
enum { MULTICAST_ALL_IPV6 = 29, RECEIVE_OFFLOAD = 104, STRICT_CHECKS = 12 };

typedef struct {
  int level, name;
} Name;

// clang-format off
#define SOCKET(name) {SOL_SOCKET, name}
#define TCP(name) {IPPROTO_TCP, name}
#define IP(name) {IPPROTO_IP, name}
#define IPV6(name) {IPPROTO_IPV6, name}

static const Name modeled[] = {
    SOCKET(SO_KEEPALIVE), SOCKET(SO_REUSEADDR), SOCKET(SO_REUSEPORT), SOCKET(SO_LINGER), SOCKET(SO_SNDBUF),
    SOCKET(SO_RCVBUF), TCP(TCP_KEEPIDLE), TCP(TCP_KEEPINTVL), TCP(TCP_KEEPCNT), TCP(TCP_USER_TIMEOUT), TCP(TCP_SYNCNT),
    IP(IP_TTL), IP(IP_TOS), IP(IP_PKTINFO), IP(IP_RECVTTL), IP(IP_RECVTOS), IPV6(IPV6_V6ONLY), IPV6(IPV6_UNICAST_HOPS),
    IPV6(IPV6_TCLASS), IPV6(IPV6_RECVPKTINFO), IPV6(IPV6_RECVHOPLIMIT), IPV6(IPV6_RECVTCLASS),
    {IPPROTO_UDP, SEGMENT_SIZE},
};

static const Name harmless[] = {
    // They change only how fast data travels, or in which packets.
    TCP(TCP_NODELAY), TCP(TCP_CORK), TCP(TCP_QUICKACK), TCP(TCP_MAXSEG), TCP(TCP_CONGESTION), TCP(TCP_DEFER_ACCEPT),
    TCP(TCP_FASTOPEN), TCP(TCP_FASTOPEN_CONNECT), TCP(TCP_NOTSENT_LOWAT), TCP(TCP_WINDOW_CLAMP), TCP(TCP_LINGER2),
    TCP(TCP_THIN_LINEAR_TIMEOUTS), SOCKET(SO_PRIORITY), SOCKET(SO_BUSY_POLL), SOCKET(SO_INCOMING_CPU),
    SOCKET(SO_MAX_PACING_RATE), SOCKET(SO_DEBUG), IP(IP_BIND_ADDRESS_NO_PORT), {IPPROTO_UDP, RECEIVE_OFFLOAD},
    // The network has no routers, no limit on the size of packets, and may lose ICMP messages.
    SOCKET(SO_DONTROUTE), SOCKET(SO_MARK), IP(IP_MTU_DISCOVER), IPV6(IPV6_MTU_DISCOVER), IPV6(IPV6_DONTFRAG),
    IP(IP_RECVERR), IPV6(IPV6_RECVERR),
    // It has no route for broadcast or multicast, so sending fails.
    SOCKET(SO_BROADCAST), IP(IP_MULTICAST_IF), IP(IP_MULTICAST_TTL), IP(IP_MULTICAST_LOOP), IP(IP_MULTICAST_ALL),
    IP(IP_ADD_MEMBERSHIP), IP(IP_DROP_MEMBERSHIP), IP(MCAST_JOIN_GROUP), IP(MCAST_LEAVE_GROUP), IPV6(IPV6_MULTICAST_IF),
    IPV6(IPV6_MULTICAST_HOPS), IPV6(IPV6_MULTICAST_LOOP), IPV6(MULTICAST_ALL_IPV6), IPV6(IPV6_JOIN_GROUP),
    IPV6(IPV6_LEAVE_GROUP),
    // They only affect the answers to invalid requests.
    {SOL_NETLINK, NETLINK_EXT_ACK}, {SOL_NETLINK, STRICT_CHECKS},
};

/** These can only be set to the value that they have. */
static const Name fixed[] = {
    SOCKET(SO_RCVLOWAT), SOCKET(SO_OOBINLINE), SOCKET(SO_TIMESTAMP), IP(IP_FREEBIND), IP(IP_TRANSPARENT), IP(IP_OPTIONS),
};
// clang-format on

static bool contains(const Name *names, size_t count, int level, int name) {
  for (size_t i = 0; i < count; i++)
    if (names[i].level == level && names[i].name == name) return true;
  return false;
}

#define IS_IN(names, level, name) contains(names, sizeof names / sizeof *names, level, name)

bool canSetOption(const SocketOption *option) {
  const int level = option->level, name = option->name;
  if (IS_IN(fixed, level, name)) return option->value[0] == 0 || option->value[0] == optionValue(NULL, level, name);
  return IS_IN(modeled, level, name) || IS_IN(harmless, level, name);
}

/** From this number on, Linux has only options that change how UDP frames its data, such as UDP_ENCAP. */
enum { FIRST_REFUSED = 100 };

bool isRefusedOption(int level, int name) {
  return name >= FIRST_REFUSED && !IS_IN(modeled, level, name) && !IS_IN(harmless, level, name);
}
