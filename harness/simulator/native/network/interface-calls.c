#include "network/interface-calls.h"

#include <errno.h>
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <netinet/in.h>
#include <stddef.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "network/addresses.h"
#include "network/interfaces.h"
#include "support/fail.h"
#include "tracing/tracee.h"

static void setAddress(struct sockaddr *to, uint32_t address) {
  const struct sockaddr_in internet = {.sin_family = AF_INET, .sin_addr.s_addr = address};
  memcpy(to, &internet, sizeof internet);
}

static long listInterfaces(const Thread *thread) {
  ARGUMENTS(thread, descriptor, request, list);
  struct ifconf list;
  struct ifreq entries[LAST_INTERFACE];
  if (!readMemory(thread, args.list, &list, sizeof list)) return -EFAULT;
  memset(entries, 0, sizeof entries);
  for (int i = 0; i < LAST_INTERFACE; i++) {
    const Interface interface = interfaceOf(thread->process->machine, i + 1);
    memcpy(entries[i].ifr_name, interface.name, strlen(interface.name));
    setAddress(&entries[i].ifr_addr, interface.address);
  }
  // A null buffer asks for the required size.
  if (list.ifc_buf == NULL || list.ifc_len > (int)sizeof entries) list.ifc_len = sizeof entries;
  list.ifc_len -= list.ifc_len % (int)sizeof *entries;
  if (list.ifc_buf != NULL) writeMemory(thread, (u64)list.ifc_buf, entries, (size_t)list.ifc_len);
  return writeMemory(thread, args.list, &list, sizeof list) ? 0 : -EFAULT;
}

/** Returns false for an unknown request. */
static bool describe(const Interface *interface, int index, unsigned request, struct ifreq *entry) {
  switch (request) {
    case SIOCGIFNAME: strcpy(entry->ifr_name, interface->name); break;
    case SIOCGIFINDEX: entry->ifr_ifindex = index; break;
    case SIOCGIFFLAGS: entry->ifr_flags = (short)interface->flags; break;
    case SIOCGIFADDR: setAddress(&entry->ifr_addr, interface->address); break;
    case SIOCGIFDSTADDR: setAddress(&entry->ifr_dstaddr, interface->address); break;
    case SIOCGIFBRDADDR: setAddress(&entry->ifr_broadaddr, interface->broadcast); break;
    case SIOCGIFNETMASK: setAddress(&entry->ifr_netmask, interface->mask); break;
    case SIOCGIFTXQLEN: entry->ifr_qlen = 1000; break;
    case SIOCGIFMTU: entry->ifr_mtu = interface->mtu; break;
    case SIOCGIFHWADDR:
      entry->ifr_hwaddr.sa_family = (sa_family_t)interface->hardwareType;
      memcpy(entry->ifr_hwaddr.sa_data, interface->hardware, HARDWARE_ADDRESS);
      break;
    default: return false;
  }
  return true;
}

void callInterfaceIoctl(Thread *thread) {
  ARGUMENTS(thread, descriptor, request, entry);
  const unsigned request = (unsigned)args.request;
  struct ifreq entry;
  if (request < SIOCGIFNAME || request >> 8 != SIOCGIFNAME >> 8) return; // not about interfaces
  if (request == SIOCGIFCONF) {
    answerCall(thread, listInterfaces(thread));
    return;
  }
  if (!readMemory(thread, args.entry, &entry, sizeof entry)) return;
  for (int index = 1; index <= LAST_INTERFACE; index++) {
    const Interface interface = interfaceOf(thread->process->machine, index);
    const bool isAsked =
        request == SIOCGIFNAME ? entry.ifr_ifindex == index : strncmp(entry.ifr_name, interface.name, IFNAMSIZ) == 0;
    if (!isAsked) continue;
    if (!describe(&interface, index, request, &entry)) return;
    answerCall(thread, writeMemory(thread, args.entry, &entry, sizeof entry) ? 0 : -EFAULT);
    return;
  }
  answerCall(thread, -ENODEV);
}

void nameKernelSocket(const Thread *thread, int socket) {
  UnixName name;
  do name = unixNameOf("k", (SocketAddress){KERNEL_ADDRESS, takePort(thread->process->machine)});
  while (bind(socket, (const void *)&name.name, name.size) != 0 && errno == EADDRINUSE);
}

typedef struct {
  size_t size;
  char bytes[1024];
} Reply;

static void append(Reply *reply, const void *part, size_t size) {
  memcpy(reply->bytes + reply->size, part, size);
  reply->size += NLMSG_ALIGN(size);
}

static void appendAttribute(Reply *reply, int type, const void *value, size_t size) {
  const struct rtattr attribute = {(unsigned short)RTA_LENGTH(size), (unsigned short)type};
  append(reply, &attribute, sizeof attribute);
  append(reply, value, size);
}

static void appendLink(Reply *reply, const Interface *interface, int index) {
  const struct ifinfomsg link = {
      .ifi_type = (unsigned short)interface->hardwareType, .ifi_index = index, .ifi_flags = interface->flags};
  append(reply, &link, sizeof link);
  appendAttribute(reply, IFLA_IFNAME, interface->name, strlen(interface->name) + 1);
  appendAttribute(reply, IFLA_MTU, &interface->mtu, sizeof interface->mtu);
  appendAttribute(reply, IFLA_ADDRESS, interface->hardware, HARDWARE_ADDRESS);
}

static void appendAddress(Reply *reply, const Interface *interface, int index) {
  const struct ifaddrmsg address = {
      .ifa_family = AF_INET,
      .ifa_prefixlen = (unsigned char)interface->prefix,
      .ifa_flags = IFA_F_PERMANENT,
      .ifa_scope = (interface->flags & IFF_LOOPBACK) != 0 ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE,
      .ifa_index = (unsigned)index,
  };
  append(reply, &address, sizeof address);
  appendAttribute(reply, IFA_ADDRESS, &interface->address, sizeof interface->address);
  appendAttribute(reply, IFA_LOCAL, &interface->address, sizeof interface->address);
  if ((interface->flags & IFF_BROADCAST) != 0)
    appendAttribute(reply, IFA_BROADCAST, &interface->broadcast, sizeof interface->broadcast);
  appendAttribute(reply, IFA_LABEL, interface->name, strlen(interface->name) + 1);
}

static void appendIpv6Loopback(Reply *reply, const Interface *interface, int index) {
  const struct ifaddrmsg address = {AF_INET6, 128, IFA_F_PERMANENT, RT_SCOPE_HOST, (unsigned)index};
  (void)interface;
  append(reply, &address, sizeof address);
  appendAttribute(reply, IFA_ADDRESS, &in6addr_loopback, sizeof in6addr_loopback);
}

static void appendMessage(Reply *reply, struct nlmsghdr header, const Machine *machine, int index,
                          void (*appendBody)(Reply *, const Interface *, int)) {
  const Interface interface = interfaceOf(machine, index);
  const size_t start = reply->size;
  append(reply, &header, sizeof header);
  appendBody(reply, &interface, index);
  header.nlmsg_len = (unsigned)(reply->size - start);
  memcpy(reply->bytes + start, &header, sizeof header);
}

typedef struct {
  struct nlmsghdr header;
  struct rtgenmsg of;
} Request;

/** Routing messages come in groups of four: new, delete, get and set. */
static bool asksForChange(const Request *request) { return request->header.nlmsg_type % 4 != RTM_GETLINK % 4; }

/** Like a kernel without the modules for it. `ss` then reads /proc/net, and `tc` prints the error. */
static Reply refuse(const Request *request, int code, unsigned receiver) {
  const struct nlmsgerr error = {-code, request->header};
  const struct nlmsghdr header = {NLMSG_LENGTH(sizeof error), NLMSG_ERROR, 0, request->header.nlmsg_seq, receiver};
  Reply reply = {0};
  append(&reply, &header, sizeof header);
  append(&reply, &error, sizeof error);
  return reply;
}

/** Lists all interfaces or all of their addresses. Other lists, such as routes, are empty. */
static Reply replyTo(const Request *request, const Machine *machine, unsigned receiver) {
  const bool asksLinks = request->header.nlmsg_type == RTM_GETLINK;
  const bool asksAddresses = request->header.nlmsg_type == RTM_GETADDR;
  const int family = request->of.rtgen_family;
  struct nlmsghdr header = {0, asksLinks ? RTM_NEWLINK : RTM_NEWADDR, NLM_F_MULTI, request->header.nlmsg_seq, receiver};
  Reply reply = {0};
  for (int index = 1; index <= LAST_INTERFACE; index++) {
    if (asksLinks) appendMessage(&reply, header, machine, index, appendLink);
    if (asksAddresses && (family == AF_UNSPEC || family == AF_INET)) appendMessage(&reply, header, machine, index, appendAddress);
  }
  if (asksAddresses && (family == AF_UNSPEC || family == AF_INET6))
    appendMessage(&reply, header, machine, LOOPBACK_INTERFACE, appendIpv6Loopback);
  const int success = 0;
  header.nlmsg_type = NLMSG_DONE;
  header.nlmsg_len = NLMSG_LENGTH(sizeof success);
  append(&reply, &header, sizeof header);
  append(&reply, &success, sizeof success);
  return reply;
}

long askKernel(const Thread *thread, int protocol, int borrowed, const char *bytes, size_t size) {
  Request request = {0};
  memcpy(&request, bytes, size < sizeof request ? size : sizeof request);
  UnixName receiver = {.size = sizeof receiver.name};
  SocketAddress place = {0, 0};
  getsockname(borrowed, (void *)&receiver.name, &receiver.size);
  addressOfName(&receiver, &place);
  const unsigned port = (unsigned)place.port;
  const Reply reply = protocol == NETLINK_SOCK_DIAG ? refuse(&request, ENOENT, port)
                      : asksForChange(&request)     ? refuse(&request, EOPNOTSUPP, port)
                                                    : replyTo(&request, thread->process->machine, port);
  const UnixName kernel = unixNameOf("k", (SocketAddress){KERNEL_ADDRESS, 0});
  const int sender = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (sender < 0 || bind(sender, (const void *)&kernel.name, kernel.size) != 0) failCall("answer as the kernel");
  sendto(sender, reply.bytes, reply.size, MSG_NOSIGNAL, (const void *)&receiver.name, receiver.size);
  close(sender);
  return (long)size;
}
