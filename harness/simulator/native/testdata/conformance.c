// Probes that print what system calls do, one line each: `conformance`. The same binary runs on the real kernel and, as
// `conformance simulated`, on a simulated node with a disk. No line may depend on how fast the machine is.

#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/utsname.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { LARGE = 12 << 20, LONG_MS = 60000 };
static char large[LARGE];
static const struct timeval shortTimeout = {0, 50000};

static void show(const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  putchar(' ');
  vprintf(format, arguments);
  va_end(arguments);
}

/** The result of a call, or its error. */
static void result(long value) {
  if (value < 0)
    show("[%s]", strerror(errno));
  else
    show("%ld", value);
}

static void sleepMs(long ms) {
  nanosleep(&(struct timespec){ms / 1000, ms % 1000 * 1000000}, NULL);
}

static int awaitEvents(int descriptor, short events) {
  struct pollfd entry = {descriptor, events, 0};
  return poll(&entry, 1, LONG_MS) == 1 ? entry.revents : 0;
}

static int getOption(int socket, int level, int name) {
  int value = -1;
  getsockopt(socket, level, name, &value, &(socklen_t){sizeof value});
  return value;
}

static int setOption(int socket, int level, int name, int value) {
  return setsockopt(socket, level, name, &value, sizeof value);
}

/** Binds to a free port of the loopback interface, or to the one that `address` has. */
static int bindTo(int socket, struct sockaddr_in *address) {
  address->sin_family = AF_INET;
  address->sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  if (bind(socket, (void *)address, sizeof *address) != 0) return -1;
  return getsockname(socket, (void *)address, &(socklen_t){sizeof *address});
}

static int boundSocket(int type, struct sockaddr_in *address) {
  const int created = socket(AF_INET, type, 0);
  *address = (struct sockaddr_in){0};
  bindTo(created, address);
  return created;
}

static int connectTo(int socket, const struct sockaddr_in *address) {
  return connect(socket, (const void *)address, sizeof *address);
}

typedef struct {
  int client, server;
} Pair;

static Pair connectPair(void) {
  struct sockaddr_in address;
  const int listener = boundSocket(SOCK_STREAM, &address), client = socket(AF_INET, SOCK_STREAM, 0);
  listen(listener, 8);
  connectTo(client, &address);
  return (Pair){client, accept(listener, NULL, NULL)};
}

static void connectAgain(void) {
  struct sockaddr_in address, own;
  const int listener = boundSocket(SOCK_STREAM, &address), client = boundSocket(SOCK_STREAM | SOCK_CLOEXEC, &own);
  setOption(client, IPPROTO_TCP, TCP_NODELAY, 1);
  for (int i = 0; i < 2; i++) result(connectTo(client, &address));
  listen(listener, 8);
  for (int i = 0; i < 2; i++) result(connectTo(client, &address));
  result(getOption(client, IPPROTO_TCP, TCP_NODELAY));
  result(fcntl(client, F_GETFD));
}

static void connectAgainWithoutBlocking(void) {
  struct sockaddr_in address, peer;
  const int listener = boundSocket(SOCK_STREAM, &address), client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  const int epoll = epoll_create1(0);
  struct epoll_event event = {EPOLLOUT, {.u64 = 77}};
  epoll_ctl(epoll, EPOLL_CTL_ADD, client, &event);
  result(connectTo(client, &address));
  result((awaitEvents(client, POLLOUT) & POLLERR) != 0);
  result(getpeername(client, (void *)&peer, &(socklen_t){sizeof peer}));
  for (int i = 0; i < 2; i++) result(getOption(client, SOL_SOCKET, SO_ERROR));
  listen(listener, 8);
  for (int i = 0; i < 2; i++) result(connectTo(client, &address));
  event.data.u64 = 0;
  result(epoll_wait(epoll, &event, 1, LONG_MS));
  result((long)event.data.u64);
  for (int i = 0; i < 2; i++) result(connectTo(client, &address));
}

static void socketTimeouts(void) {
  struct sockaddr_in address;
  char bytes[4];
  const int listener = boundSocket(SOCK_STREAM, &address), late = socket(AF_INET, SOCK_STREAM, 0);
  listen(listener, 0);
  setsockopt(listener, SOL_SOCKET, SO_RCVTIMEO, &shortTimeout, sizeof shortTimeout);
  result(accept(listener, NULL, NULL));
  const int client = socket(AF_INET, SOCK_STREAM, 0);
  connectTo(client, &address);
  awaitEvents(listener, POLLIN);
  setsockopt(late, SOL_SOCKET, SO_SNDTIMEO, &shortTimeout, sizeof shortTimeout);
  result(connectTo(late, &address));
  const int server = accept(listener, NULL, NULL); // inherits the timeout
  result(recv(server, bytes, sizeof bytes, MSG_WAITALL));
  send(client, "ab", 2, 0);
  awaitEvents(server, POLLIN);
  result(recv(server, bytes, sizeof bytes, MSG_WAITALL));
}

static void backPressure(void) {
  const Pair pair = connectPair();
  long total = 0, part;
  setsockopt(pair.client, SOL_SOCKET, SO_SNDTIMEO, &shortTimeout, sizeof shortTimeout);
  while (total < 100 << 20 && (part = send(pair.client, large, LARGE, 0)) > 0) total += part;
  result(part);
  result(total > 1 << 16 && total < 64 << 20);
  close(pair.server);
  awaitEvents(pair.client, 0);
  result(send(pair.client, "a", 1, 0)); // without SIGPIPE
  result(send(pair.client, "a", 1, MSG_NOSIGNAL));
}

static void *receiveLarge(void *socket) {
  static char received[LARGE];
  const long size = recv(*(int *)socket, received, LARGE, MSG_WAITALL);
  return (void *)(long)(size == LARGE && memcmp(received, large, LARGE) == 0);
}

static void largeTransfers(void) {
  Pair pair = connectPair();
  struct iovec parts[] = {{large, 100}, {large + 100, 0}, {large + 100, LARGE - 100}};
  const int file = open("large", O_RDWR | O_CREAT | O_TRUNC, 0600);
  for (int i = 0; i < LARGE; i++) large[i] = (char)(i % 251);
  result(write(file, large, LARGE));
  for (int way = 0; way < 4; way++) {
    pthread_t receiver;
    void *isEqual;
    pthread_create(&receiver, NULL, receiveLarge, &pair.server);
    if (way == 0) result(write(pair.client, large, LARGE));
    if (way == 1) result(writev(pair.client, parts, 3));
    if (way == 2) result(sendmsg(pair.client, &(struct msghdr){.msg_iov = parts, .msg_iovlen = 3}, 0));
    if (way == 3) result(sendfile(pair.client, file, &(off_t){0}, LARGE + 1));
    pthread_join(receiver, &isEqual);
    result((long)isEqual);
  }
  unlink("large");
}

static void closing(void) {
  char byte;
  Pair pair = connectPair();
  setsockopt(pair.client, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger));
  close(pair.client);
  for (int i = 0; i < 2; i++) result(read(pair.server, &byte, 1));
  pair = connectPair();
  send(pair.client, "a", 1, 0);
  awaitEvents(pair.server, POLLIN);
  close(pair.server); // with an unread byte
  result(read(pair.client, &byte, 1));
  pair = connectPair();
  close(pair.server);
  result(read(pair.client, &byte, 1));
  result(send(pair.client, "a", 1, 0));
  awaitEvents(pair.client, 0);
  result(read(pair.client, &byte, 1));
  result(send(pair.client, "a", 1, MSG_NOSIGNAL));
}

static void halfClose(void) {
  char byte;
  const Pair pair = connectPair();
  send(pair.client, "a", 1, 0);
  shutdown(pair.client, SHUT_WR);
  for (int i = 0; i < 2; i++) result(read(pair.server, &byte, 1));
  send(pair.server, "b", 1, 0);
  close(pair.server);
  for (int i = 0; i < 2; i++) result(read(pair.client, &byte, 1));
}

static void sharedPort(void) {
  struct sockaddr_in address = {0};
  int listeners[3];
  for (int i = 0; i < 3; i++) {
    listeners[i] = socket(AF_INET, SOCK_STREAM, 0);
    setOption(listeners[i], SOL_SOCKET, SO_REUSEPORT, i < 2);
    result(bindTo(listeners[i], &address));
    if (i < 2) listen(listeners[i], 64);
  }
  for (int i = 0; i < 40; i++) connectTo(socket(AF_INET, SOCK_STREAM, 0), &address);
  for (int i = 0; i < 2; i++) result(awaitEvents(listeners[i], POLLIN));
  close(listeners[0]);
  result(connectTo(socket(AF_INET, SOCK_STREAM, 0), &address));
}

static void options(void) {
  const Pair pair = connectPair();
  struct tcp_info info;
  result(setOption(pair.client, IPPROTO_TCP, TCP_KEEPCNT, 0));
  const int names[][2] = {{IPPROTO_TCP, TCP_NODELAY},
                          {SOL_SOCKET, SO_KEEPALIVE},
                          {IPPROTO_TCP, TCP_KEEPIDLE},
                          {IPPROTO_TCP, TCP_USER_TIMEOUT},
                          {SOL_SOCKET, SO_RCVBUF}};
  for (int i = 0; i < 5; i++) {
    setOption(pair.client, names[i][0], names[i][1], 20000);
    result(getOption(pair.client, names[i][0], names[i][1]));
  }
  getsockopt(pair.server, IPPROTO_TCP, TCP_INFO, &info, &(socklen_t){sizeof info});
  show("%d %d %d", info.tcpi_state, getOption(pair.server, SOL_SOCKET, SO_TYPE),
       getOption(pair.server, SOL_SOCKET, SO_DOMAIN));
}

static void dualStack(void) {
  struct sockaddr_in6 address = {.sin6_family = AF_INET6};
  char text[INET6_ADDRSTRLEN];
  const int listener = socket(AF_INET6, SOCK_STREAM, 0);
  if (listener < 0) {
    show("no IPv6");
    return;
  }
  setOption(listener, IPPROTO_IPV6, IPV6_V6ONLY, 0);
  result(bind(listener, (void *)&address, sizeof address));
  listen(listener, 8);
  getsockname(listener, (void *)&address, &(socklen_t){sizeof address});
  const struct sockaddr_in ipv4 = {AF_INET, address.sin6_port, {htonl(INADDR_LOOPBACK)}, {0}};
  result(connectTo(socket(AF_INET, SOCK_STREAM, 0), &ipv4));
  accept(listener, (void *)&address, &(socklen_t){sizeof address});
  show("%s", inet_ntop(AF_INET6, &address.sin6_addr, text, sizeof text));
}

static void ipv6Loopback(void) {
  struct sockaddr_in6 address = {.sin6_family = AF_INET6, .sin6_addr = IN6ADDR_LOOPBACK_INIT};
  struct sockaddr_in ipv4;
  char text[INET6_ADDRSTRLEN];
  const int listener = socket(AF_INET6, SOCK_STREAM, 0);
  const int bound = bind(listener, (void *)&address, sizeof address);
  result(bound);
  if (bound != 0) return;
  listen(listener, 8);
  getsockname(listener, (void *)&address, &(socklen_t){sizeof address});
  result(connect(socket(AF_INET6, SOCK_STREAM, 0), (void *)&address, sizeof address));
  accept(listener, (void *)&address, &(socklen_t){sizeof address});
  show("%s", inet_ntop(AF_INET6, &address.sin6_addr, text, sizeof text));
  listen(boundSocket(SOCK_STREAM, &ipv4), 8);
  address.sin6_port = ipv4.sin_port;
  result(connect(socket(AF_INET6, SOCK_STREAM, 0), (void *)&address, sizeof address));
}

static void datagrams(void) {
  struct sockaddr_in address, from, own;
  char bytes[2][4];
  struct iovec parts[] = {{bytes[0], 4}, {bytes[1], 4}};
  struct mmsghdr messages[] = {{{.msg_iov = parts, .msg_iovlen = 1, .msg_name = &from, .msg_namelen = sizeof from}, 0},
                               {{.msg_iov = parts + 1, .msg_iovlen = 1}, 0}};
  const int receiver = boundSocket(SOCK_DGRAM, &address), sender = boundSocket(SOCK_DGRAM, &own);
  connectTo(sender, &address);
  for (int i = 0; i < 3; i++) send(sender, "abcdef", 6, 0);
  result(recv(receiver, bytes, 1, MSG_PEEK | MSG_TRUNC));
  result(recvmmsg(receiver, messages, 2, 0, NULL));
  show("%u %d %d", messages[1].msg_len, messages[1].msg_hdr.msg_flags, from.sin_port == own.sin_port);
  result(recvmmsg(receiver, messages, 2, MSG_WAITFORONE, NULL));
  close(receiver);
  send(sender, "a", 1, 0);
  result(recv(sender, bytes, 1, 0));
  result(recv(sender, bytes, 1, MSG_DONTWAIT));
}

static long long modifiedAt(const char *path) {
  struct stat status = {0};
  stat(path, &status);
  return status.st_mtim.tv_sec * 1000000000ll + status.st_mtim.tv_nsec;
}

static void fileTimes(void) {
  mkdir("times", 0700);
  const int file = open("times/file", O_RDWR | O_CREAT, 0600), source = open("source", O_RDWR | O_CREAT, 0600);
  result(write(source, "abc", 3));
  for (int way = 0; way < 9; way++) {
    const char *path = way < 6 ? "times/file" : "times";
    const long long before = modifiedAt(path);
    long done = 0;
    sleepMs(25); // more than a tick of the kernel's clock for files
    if (way == 0) done = write(file, "a", 1);
    if (way == 1) done = pwrite(file, "a", 1, 5);
    if (way == 2) done = truncate(path, 2);
    if (way == 3) done = close(creat(path, 0600));
    if (way == 4) done = sendfile(file, source, &(off_t){0}, 3);
    if (way == 5) done = futimens(file, NULL);
    if (way == 6) done = link("times/file", "times/link");
    if (way == 7) done = rename("times/link", "times/other");
    if (way == 8) done = unlink("times/other");
    result(done >= 0 && modifiedAt(path) > before);
  }
  result(llabs(modifiedAt("times") / 1000000000 - time(NULL)) < 60);
  futimens(file, (struct timespec[]){{5, 0}, {4000000000, 0}});
  result((long)(modifiedAt("times/file") / 1000000000));
}

static void fileContent(void) {
  struct stat status;
  char bytes[4] = "";
  const int file = open("content", O_RDWR | O_CREAT, 0600), copy = open("copy", O_RDWR | O_CREAT, 0600);
  result(write(file, "abcd", 4));
  result(copy_file_range(file, &(off_t){1}, copy, NULL, 100, 0));
  char *mapped = mmap(NULL, 4, PROT_READ | PROT_WRITE, MAP_SHARED, copy, 0);
  mapped[0] = 'x';
  result(msync(mapped, 4, MS_SYNC));
  result(pread(copy, bytes, 3, 0));
  show("%s", bytes);
  result(rename("copy", "content"));
  fstat(file, &status);
  result((long)status.st_nlink);
  result(rename("missing", "content"));
  result(syscall(SYS_openat2, AT_FDCWD, "content", (long[3]){O_RDONLY}, 24) > 0);
  result(read(open("/dev/urandom", O_RDONLY), large, 10000));
}

static void timers(void) {
  sigset_t signals;
  siginfo_t info;
  timer_t timer;
  struct itimerspec soon = {.it_value = {0, 10000000}};
  unsigned long expirations;
  sigemptyset(&signals);
  sigaddset(&signals, SIGUSR1);
  sigprocmask(SIG_BLOCK, &signals, NULL);
  struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGUSR1, .sigev_value.sival_int = 42};
  result(timer_create(CLOCK_MONOTONIC, &event, &timer));
  result(timer_settime(timer, 0, &soon, NULL));
  result(sigwaitinfo(&signals, &info));
  show("%d %d", info.si_code, info.si_value.sival_int);
  for (int i = 0; i < 2; i++) result(timer_delete(timer));
  const int descriptor = timerfd_create(CLOCK_REALTIME, 0), epoll = epoll_create1(0);
  struct epoll_event ready = {EPOLLIN, {0}};
  epoll_ctl(epoll, EPOLL_CTL_ADD, descriptor, &ready);
  result(syscall(SYS_epoll_pwait2, epoll, &ready, 1, &soon.it_value, NULL, 8));
  timerfd_settime(descriptor, 0, &soon, NULL);
  result(syscall(SYS_epoll_pwait2, epoll, &ready, 1, NULL, NULL, 8));
  result(read(descriptor, &expirations, sizeof expirations));
  struct timeval timeout = shortTimeout;
  result(select(0, NULL, NULL, NULL, &timeout));
  result(timeout.tv_usec);
}

static void processDescriptor(void) {
  siginfo_t info = {0};
  fflush(stdout);
  const pid_t child = fork();
  if (child == 0)
    for (;;) pause();
  const int descriptor = (int)syscall(SYS_pidfd_open, child, 0);
  result(syscall(SYS_pidfd_send_signal, descriptor, SIGTERM, NULL, 0));
  result(awaitEvents(descriptor, POLLIN) & POLLIN);
  result(waitid(P_PIDFD, (id_t)descriptor, &info, WEXITED));
  result(info.si_status);
}

static long long changedAt(int file) {
  struct stat status = {0};
  fstat(file, &status);
  return status.st_ctim.tv_sec * 1000000000ll + status.st_ctim.tv_nsec;
}

static void changeTimes(void) {
  struct stat status;
  const int file = open("changed", O_RDWR | O_CREAT, 0600);
  for (int way = 0; way < 5; way++) {
    const long long before = changedAt(file);
    sleepMs(25);
    if (way == 0) fchmod(file, 0640);
    if (way == 1) chmod("changed", 0600);
    if (way == 2) lchown("changed", getuid(), getgid());
    if (way == 3) unlink("changed");
    result(changedAt(file) > before);
  }
  futimens(file, (struct timespec[]){{4000000000, 0}, {0, UTIME_OMIT}});
  fstat(file, &status);
  result(status.st_atime);
}

static unsigned long inodeOf(int descriptor) {
  struct stat status = {0};
  fstat(descriptor, &status);
  return status.st_ino;
}

static void inodeNumbers(void) {
  char link[64], target[64] = "", expected[64];
  mkdir("listed", 0700);
  const int file = open("listed/file", O_RDWR | O_CREAT, 0600), own = socket(AF_INET, SOCK_STREAM, 0);
  DIR *directory = opendir("listed");
  for (const struct dirent *entry; (entry = readdir(directory)) != NULL;)
    if (entry->d_name[0] != '.') result(entry->d_ino == inodeOf(file));
  sprintf(link, "/proc/self/fd/%d", own);
  sprintf(expected, "socket:[%lu]", inodeOf(own));
  result(readlink(link, target, sizeof target) == (long)strlen(expected) && strcmp(target, expected) == 0);
}

/** Shows the socket's state in the table, and whether its address there is the one that `getsockname` returns. */
static void showRow(const char *path, int socket) {
  struct sockaddr_in own;
  char line[256];
  unsigned address, port, state;
  unsigned long inode;
  getsockname(socket, (void *)&own, &(socklen_t){sizeof own});
  FILE *table = fopen(path, "r");
  while (fgets(line, sizeof line, table) != NULL) {
    const int count = sscanf(line, "%*d: %x:%x %*s %x %*s %*s %*s %*s %*s %lu", &address, &port, &state, &inode);
    if (count != 4 || inode != inodeOf(socket)) continue;
    show("%u %d", state, address == own.sin_addr.s_addr && port == ntohs(own.sin_port));
    break;
  }
  show(";");
  fclose(table);
}

static void socketTables(void) {
  struct sockaddr_in address;
  const int listener = boundSocket(SOCK_STREAM, &address);
  showRow("/proc/net/tcp", listener);
  listen(listener, 8);
  showRow("/proc/net/tcp", listener);
  showRow("/proc/self/net/tcp", connectPair().client);
  showRow("/proc/net/udp", boundSocket(SOCK_DGRAM, &address));
  showRow("/proc/net/udp", listener);
}

static void longSocketTable(void) {
  enum { COUNT = 2500 };
  struct sockaddr_in address;
  struct rlimit limit;
  int sockets[COUNT];
  getrlimit(RLIMIT_NOFILE, &limit);
  setrlimit(RLIMIT_NOFILE, &(struct rlimit){limit.rlim_max, limit.rlim_max});
  for (int i = 0; i < COUNT; i++) sockets[i] = boundSocket(SOCK_DGRAM, &address);
  showRow("/proc/net/udp", sockets[COUNT - 1]);
  for (int i = 0; i < COUNT; i++) close(sockets[i]);
}

static void anyAddress(void) {
  struct addrinfo *found;
  struct sockaddr_in address = {.sin_family = AF_INET};
  const int datagrams = socket(AF_INET, SOCK_DGRAM, 0);
  result(connectTo(datagrams, &address));
  getsockname(datagrams, (void *)&address, &(socklen_t){sizeof address});
  show("%s", inet_ntoa(address.sin_addr));
  result(getaddrinfo(NULL, "0", &(struct addrinfo){.ai_flags = AI_PASSIVE, .ai_socktype = SOCK_STREAM}, &found));
}

static void unusualMessages(void) {
  struct sockaddr_in address;
  const int listener = boundSocket(SOCK_STREAM, &address), client = socket(AF_INET, SOCK_STREAM, 0);
  listen(listener, 8);
  connectTo(client, &address);
  struct msghdr message = {.msg_name = &address, .msg_namelen = sizeof address, .msg_iovlen = 1};
  message.msg_iov = &(struct iovec){"ab", 2};
  result(sendmsg(client, &message, 0)); // TCP ignores the address
  _Alignas(8) char control[60 * CMSG_SPACE(1)] = {0};
  for (size_t at = 0; at < sizeof control; at += CMSG_SPACE(1))
    *(struct cmsghdr *)(control + at) = (struct cmsghdr){.cmsg_len = CMSG_LEN(1), .cmsg_type = IP_TOS};
  message.msg_control = control;
  message.msg_controllen = sizeof control;
  result(syscall(SYS_sendmsg, socket(AF_INET, SOCK_DGRAM, 0), &message, 0));
}

static long cpuMs(void) {
  struct timespec time;
  clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

static void cpuTime(void) {
  struct rusage usage;
  sigset_t signals, pending;
  sigemptyset(&signals);
  sigaddset(&signals, SIGPROF);
  sigprocmask(SIG_BLOCK, &signals, NULL);
  const long before = cpuMs();
  result(setitimer(ITIMER_PROF, &(struct itimerval){.it_value = {0, 100000}}, NULL));
  sleepMs(300);
  result(cpuMs() - before < 100);
  sigpending(&pending);
  result(sigismember(&pending, SIGPROF));
  while (!sigismember(&pending, SIGPROF) && cpuMs() - before < LONG_MS) sigpending(&pending);
  result(sigismember(&pending, SIGPROF));
  getrusage(RUSAGE_SELF, &usage);
  result(labs((usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1000 + (usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1000 - cpuMs()) < 50);
}

static void invalidArguments(void) {
  struct timespec time = {0, 1000000000};
  struct epoll_event event;
  fd_set set;
  const int closed = open("/dev/null", O_RDONLY), epoll = epoll_create1(0);
  close(closed);
  FD_ZERO(&set);
  FD_SET(closed, &set);
  result(select(closed + 1, &set, NULL, NULL, NULL));
  result(select(-1, NULL, NULL, NULL, NULL));
  result(epoll_wait(closed, &event, 1, -1));
  result(epoll_wait(epoll, &event, 0, -1));
  result(nanosleep(&time, NULL));
  result(ppoll(NULL, 0, &time, NULL));
  result(clock_gettime(99, &time));
  result(timerfd_create(99, 0));
  result(setitimer(ITIMER_REAL, &(struct itimerval){.it_value = {-1, 0}}, NULL));
  result(sched_setaffinity(0, sizeof(cpu_set_t), &(cpu_set_t){0}));
  result(accept(socket(AF_INET, SOCK_DGRAM, 0), NULL, NULL));
  result(getrusage(99, &(struct rusage){0}));
}

static void robustMutex(void) {
  pthread_mutex_t *mutex = mmap(NULL, sizeof *mutex, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  pthread_mutexattr_t attributes;
  int locked[2];
  char byte;
  pthread_mutexattr_init(&attributes);
  pthread_mutexattr_setpshared(&attributes, PTHREAD_PROCESS_SHARED);
  pthread_mutexattr_setrobust(&attributes, PTHREAD_MUTEX_ROBUST);
  pthread_mutex_init(mutex, &attributes);
  result(pipe(locked));
  if (fork() == 0) {
    pthread_mutex_lock(mutex);
    close(locked[1]);
    sleepMs(50);
    _exit(0);
  }
  close(locked[1]);
  result(read(locked[0], &byte, 1));
  show("%s", strerror(pthread_mutex_lock(mutex)));
  wait(NULL);
}

static void namedPipe(void) {
  char byte;
  mkfifo("pipe", 0600);
  if (fork() == 0) {
    sleepMs(50);
    _exit(write(open("pipe", O_WRONLY), "a", 1) != 1);
  }
  const int reader = open("pipe", O_RDONLY);
  result(write(reader, "a", 1));
  fcntl(reader, F_SETFL, O_NONBLOCK);
  result(read(reader, &byte, 1) != 0); // data or EAGAIN, but not the end
  wait(NULL);
  unlink("pipe");
}

// These differ from Linux, or among its file systems. The manual lists them.

static void kernelVersion(void) {
  struct utsname names;
  uname(&names);
  show("%s", names.release);
}

static void ioUring(void) {
  result(syscall(SYS_io_uring_setup, 4, (char[120]){0}) < 0 ? -1 : 0);
}

static void priorityInheritance(void) {
  result(syscall(SYS_futex, &(int){0}, FUTEX_LOCK_PI, 0, NULL));
}

static void missingCpu(void) {
  cpu_set_t cpus;
  CPU_ZERO(&cpus);
  CPU_SET(CPU_SETSIZE - 1, &cpus);
  result(sched_setaffinity(0, sizeof cpus, &cpus));
  result(sched_getaffinity(0, sizeof cpus, &cpus));
  result(CPU_COUNT(&cpus));
}

static void diskFeatures(void) {
  char byte = 1;
  const int file = open("zeroed", O_RDWR | O_CREAT, 0600);
  result(write(file, "abc", 3));
  result(fallocate(file, FALLOC_FL_ZERO_RANGE, 1, 4095));
  result(pread(file, &byte, 1, 2));
  show("%d %ld", byte, (long)lseek(file, 0, SEEK_END));
  result(write(open("zeroed", O_WRONLY | O_DIRECT), "abc", 3));
}

static void unknownOptions(void) {
  const int stream = socket(AF_INET, SOCK_STREAM, 0);
  result(setOption(stream, IPPROTO_TCP, 250, 1));
  result(getsockopt(stream, SOL_SOCKET, 250, &(int){0}, &(socklen_t){sizeof(int)}));
  result(setOption(stream, SOL_SOCKET, SO_RCVLOWAT, 1));
  result(setOption(stream, IPPROTO_TCP, TCP_SYNCNT, 0));
}

static void missingOptions(void) {
  enum { NO_CHECKSUM = 101 };
  result(setOption(socket(AF_INET, SOCK_DGRAM, 0), IPPROTO_UDP, NO_CHECKSUM, 1));
  result(setOption(socket(AF_INET, SOCK_STREAM, 0), SOL_SOCKET, SO_RCVLOWAT, 100));
}

static void showDatagram(int receiver) {
  char text[16] = "";
  recv(receiver, text, sizeof text - 1, 0);
  show("%s", text);
}

static void segments(void) {
  enum { SEGMENT = 103 };
  static char bytes[1000] = "abcdefghij";
  struct sockaddr_in address, own;
  int size = 0;
  const int receiver = boundSocket(SOCK_DGRAM, &address), sender = boundSocket(SOCK_DGRAM, &own);
  connectTo(sender, &address);
  result(setOption(socket(AF_INET, SOCK_STREAM, 0), IPPROTO_UDP, SEGMENT, 4));
  result(setOption(sender, IPPROTO_UDP, SEGMENT, 65536));
  result(setOption(sender, IPPROTO_UDP, SEGMENT, 4));
  result(getsockopt(sender, IPPROTO_UDP, SEGMENT, &size, &(socklen_t){sizeof size}));
  show("%d", size);
  result(send(sender, bytes, sizeof bytes, 0));
  result(send(sender, bytes, 10, 0));
  for (int i = 0; i < 3; i++) showDatagram(receiver);
  struct {
    struct cmsghdr header;
    uint16_t size;
  } control = {{.cmsg_len = CMSG_LEN(sizeof(uint16_t)), .cmsg_level = IPPROTO_UDP, .cmsg_type = SEGMENT}, 7};
  const struct msghdr message = {
      .msg_iov = &(struct iovec){bytes, 10}, .msg_iovlen = 1, .msg_control = &control, .msg_controllen = sizeof control};
  result(sendmsg(sender, &message, 0));
  for (int i = 0; i < 2; i++) showDatagram(receiver);
}

static void listenUnbound(void) {
  struct sockaddr_in address;
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  result(listen(listener, 8));
  getsockname(listener, (void *)&address, &(socklen_t){sizeof address});
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  result(connectTo(socket(AF_INET, SOCK_STREAM, 0), &address));
}

/** A daemon gets a running timer from a parent that exits. Then it exits too, and a subreaper collects it. */
static void orphans(void) {
  int status = 0;
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  fflush(stdout);
  const pid_t parent = fork();
  if (parent == 0) {
    const int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    timerfd_settime(timer, 0, &(struct itimerspec){{0, 0}, {0, 100000000}}, NULL);
    _exit(fork() == 0 && awaitEvents(timer, POLLIN) == POLLIN ? 7 : 0);
  }
  waitpid(parent, NULL, 0);
  while (WEXITSTATUS(status) != 7 && wait(&status) > 0) continue;
  result(WEXITSTATUS(status));
  prctl(PR_SET_CHILD_SUBREAPER, 0);
}

static void showEvents(int watcher) {
  struct {
    struct inotify_event event;
    char name[16];
  } next;
  // Events without a name take half of this.
  for (ssize_t size; (size = read(watcher, &next, sizeof next)) > 0;) {
    show("%x", next.event.mask);
    if (next.event.len == 0 && size == sizeof next) show("%x", ((struct inotify_event *)next.name)->mask);
  }
  show(";");
}

static void fileEvents(void) {
  const int watcher = inotify_init1(IN_NONBLOCK);
  mkdir("watched", 0700);
  inotify_add_watch(watcher, "watched", IN_CLOSE_WRITE);
  const int file = open("watched/file", O_WRONLY | O_CREAT, 0600);
  result(write(file, "a", 1));
  close(file);
  showEvents(watcher);
  inotify_add_watch(watcher, "watched/file", IN_DELETE_SELF);
  unlink("watched/file");
  showEvents(watcher);
}

static int runOnMachine(char *self) {
  int status;
  close(open("/sim/machines n1", O_RDONLY));
  close(open("/sim/disk n1", O_RDONLY));
  if (fork() == 0) execle(self, self, (char *)NULL, (char *[]){"SIM_MACHINE=n1", NULL});
  wait(&status);
  return status != 0;
}

#define PROBE(name) \
  { #name, name }
int main(int count, char **arguments) {
  static const struct {
    const char *name;
    void (*run)(void);
  } probes[] = {
      PROBE(connectAgain),      PROBE(connectAgainWithoutBlocking),
      PROBE(socketTimeouts),    PROBE(backPressure),
      PROBE(largeTransfers),    PROBE(closing),
      PROBE(halfClose),         PROBE(sharedPort),
      PROBE(options),           PROBE(dualStack),
      PROBE(datagrams),         PROBE(fileTimes),
      PROBE(fileContent),       PROBE(timers),
      PROBE(processDescriptor), PROBE(kernelVersion),
      PROBE(ioUring),           PROBE(ipv6Loopback),
      PROBE(diskFeatures),      PROBE(priorityInheritance),
      PROBE(changeTimes),       PROBE(inodeNumbers),
      PROBE(socketTables),      PROBE(anyAddress),
      PROBE(robustMutex),       PROBE(namedPipe),
      PROBE(cpuTime),           PROBE(invalidArguments),
      PROBE(missingCpu),        PROBE(longSocketTable),
      PROBE(unusualMessages),   PROBE(unknownOptions),
      PROBE(missingOptions),    PROBE(listenUnbound),
      PROBE(orphans),           PROBE(fileEvents),
      PROBE(segments),
  };
  if (count > 1) return runOnMachine(arguments[0]);
  for (size_t i = 0; i < sizeof probes / sizeof *probes; i++) {
    printf("%s:", probes[i].name);
    probes[i].run();
    putchar('\n');
    fflush(stdout);
  }
  return 0;
}
