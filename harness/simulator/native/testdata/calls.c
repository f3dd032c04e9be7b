// A program for each kind of system call that is answered by the simulator: `calls NAME`. It prints what it has seen.

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <linux/aio_abi.h>
#include <net/if.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/epoll.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/ipc.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/select.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/utsname.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static char *self;

static void say(const char *what, long value) {
  printf("%s %ld\n", what, value);
  fflush(stdout);
}

static long milliseconds(clockid_t clock) {
  struct timespec t;
  clock_gettime(clock, &t);
  return t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

static void waitFor(long ms) {
  nanosleep(&(struct timespec){ms / 1000, ms % 1000 * 1000000}, NULL);
}

/** Carries out an order of the simulator, and prints its answer. */
static int command(const char *text) {
  char path[256], answer[512];
  snprintf(path, sizeof path, "/sim/%s", text);
  const int file = open(path, O_RDONLY);
  if (file < 0) return -errno;
  const ssize_t size = read(file, answer, sizeof answer);
  fwrite(answer, 1, size > 0 ? (size_t)size : 0, stdout);
  fflush(stdout);
  close(file);
  return 0;
}

/** Starts this program with another name on a machine. */
static pid_t startOn(const char *machine, const char *name) {
  char variable[64];
  snprintf(variable, sizeof variable, "SIM_MACHINE=%s", machine);
  char *environment[] = {variable, NULL};
  const pid_t child = fork();
  if (child == 0) {
    execle(self, self, name, (char *)NULL, environment);
    _exit(99);
  }
  return child;
}

static int endOf(pid_t child) {
  int status;
  waitpid(child, &status, 0);
  return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
}

static void clocks(void) {
  const long wall = milliseconds(CLOCK_REALTIME), steady = milliseconds(CLOCK_MONOTONIC);
  waitFor(3600000);
  say("start", wall / 1000);
  say("wall", (milliseconds(CLOCK_REALTIME) - wall) / 1000);
  say("steady", (milliseconds(CLOCK_MONOTONIC) - steady) / 1000);
  say("time", time(NULL) - wall / 1000);
}

/** As `std::random_device` of C++ takes it. */
#ifdef __x86_64__
__attribute__((target("rdrnd"))) static unsigned processorRandom(void) {
  unsigned number;
  while (!__builtin_ia32_rdrand32_step(&number)) continue;
  return number;
}
#else
static unsigned processorRandom(void) {
  unsigned long number;
  __asm__ volatile("1: mrs %0, s3_3_c2_c4_0; b.eq 1b" : "=r"(number) : : "cc"); // rndr
  return (unsigned)number;
}
#endif

static void randomness(void) {
  say("processor", processorRandom());
  uint64_t value = 0;
  getrandom(&value, sizeof value, 0);
  printf("getrandom %llx\n", (unsigned long long)value);
  const int device = open("/dev/urandom", O_RDONLY);
  for (int i = 0; i < 1000; i++) { // a device has no end
    unsigned char bytes[200];
    if (read(device, bytes, sizeof bytes) != sizeof bytes) say("short read", i);
    memcpy(&value, bytes, sizeof value);
  }
  printf("device %llx\n", (unsigned long long)value);
  memcpy(&value, (void *)getauxval(AT_RANDOM), sizeof value);
  printf("start %llx address %d\n", (unsigned long long)value, (int)((uintptr_t)&value >> 4));
}

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t changed = PTHREAD_COND_INITIALIZER;
static int turn;

static void *takeTurns(void *number) {
  for (int i = 0; i < 3; i++) {
    pthread_mutex_lock(&lock);
    while (turn % 4 != (int)(intptr_t)number) pthread_cond_wait(&changed, &lock);
    turn++;
    pthread_cond_broadcast(&changed);
    pthread_mutex_unlock(&lock);
  }
  return NULL;
}

static void threads(void) {
  pthread_t all[4];
  for (intptr_t i = 0; i < 4; i++) pthread_create(&all[i], NULL, takeTurns, (void *)i);
  for (int i = 0; i < 4; i++) pthread_join(all[i], NULL);
  say("turns", turn);
  struct timespec until;
  clock_gettime(CLOCK_REALTIME, &until);
  until.tv_sec += 60;
  pthread_mutex_lock(&lock);
  say("timed out", pthread_cond_timedwait(&changed, &lock, &until) == ETIMEDOUT);
}

static void noteSignal(int signal) {
  (void)signal;
}

static void catchSignal(int signal, int flags) {
  const struct sigaction action = {.sa_handler = noteSignal, .sa_flags = flags};
  sigaction(signal, &action, NULL);
}

static void signals(void) {
  struct timespec left;
  int ends[2];
  char byte;
  catchSignal(SIGALRM, 0);
  setitimer(ITIMER_REAL, &(struct itimerval){{0, 0}, {2, 0}}, NULL);
  say("sleep", nanosleep(&(struct timespec){10, 0}, &left) == -1 && errno == EINTR);
  say("left", left.tv_sec + (left.tv_nsec > 500000000));
  if (pipe(ends) != 0) return;
  alarm(1);
  say("read", read(ends[0], &byte, 1) == -1 && errno == EINTR);
  catchSignal(SIGALRM, SA_RESTART);
  alarm(1);
  const pid_t writer = fork();
  if (writer == 0) {
    waitFor(5000);
    _exit(write(ends[1], "x", 1) != 1);
  }
  say("restarted read", read(ends[0], &byte, 1));
  say("writer", endOf(writer));
  sigset_t set, old;
  sigemptyset(&set);
  sigaddset(&set, SIGUSR1);
  sigprocmask(SIG_BLOCK, &set, &old);
  catchSignal(SIGUSR1, 0);
  const pid_t sender = fork();
  if (sender == 0) {
    waitFor(1000);
    kill(getppid(), SIGUSR1);
    waitFor(1000);
    _exit(kill(getppid(), SIGUSR1));
  }
  say("pselect", pselect(0, NULL, NULL, NULL, NULL, &old) == -1 && errno == EINTR);
  say("sigtimedwait", sigtimedwait(&set, NULL, &(struct timespec){9, 0}));
  say("sender", endOf(sender));
}

static void pipes(void) {
  static char bytes[300000];
  int ends[2], count = 0;
  if (pipe(ends) != 0) return;
  const pid_t writer = fork();
  if (writer == 0) _exit(write(ends[1], bytes, sizeof bytes) != sizeof bytes);
  close(ends[1]);
  for (ssize_t size; (size = read(ends[0], bytes, 7000)) > 0; count++) waitFor(1);
  say("enough reads", count >= 300000 / 7000);
  say("writer", endOf(writer));
}

static void *takeOne(void *end) {
  char byte = 0;
  return (void *)(intptr_t)(read((int)(intptr_t)end, &byte, 1) == 1 ? byte : -1);
}

/** Each reader gets one byte, though all wait when the first arrives. */
static void readers(void) {
  pthread_t all[3];
  void *byte;
  int ends[2], sum = 0;
  if (pipe(ends) != 0) return;
  for (int i = 0; i < 3; i++) pthread_create(&all[i], NULL, takeOne, (void *)(intptr_t)ends[0]);
  for (char i = 1; i <= 3; i++) {
    waitFor(10);
    if (write(ends[1], &i, 1) != 1) return;
  }
  for (int i = 0; i < 3; i++, sum += (int)(intptr_t)byte) pthread_join(all[i], &byte);
  say("sum", sum);
}

static volatile bool isOver;

static void *endLater(void *nothing) {
  waitFor(5);
  isOver = true;
  return nothing;
}

/** These loops make no call that could wait. */
static void clockLoops(void) {
  pthread_t other;
  struct epoll_event event;
  const int epoll = epoll_create1(0);
  for (int i = 0; i < 2; i++) {
    const long start = milliseconds(CLOCK_MONOTONIC);
    isOver = false;
    pthread_create(&other, NULL, endLater, NULL);
    while (!isOver && milliseconds(CLOCK_MONOTONIC) > 0)
      if (i == 1) epoll_wait(epoll, &event, 1, 0);
    say("in time", milliseconds(CLOCK_MONOTONIC) - start < 100);
    pthread_join(other, NULL);
  }
}

static volatile long monitorLooks;

static void *monitor(void *unused) {
  for (;; monitorLooks++) syscall(SYS_nanosleep, &(struct timespec){0, 20000}, NULL);
  return unused;
}

static void ignoreSignal(int signal) {
  (void)signal;
}

/** A thread that sleeps as the monitor of Go does, while the first one waits in two ways. */
static void goMonitor(void) {
  pthread_t other;
  struct epoll_event event;
  const int epoll = epoll_create1(0);
  pthread_create(&other, NULL, monitor, NULL);
  epoll_pwait(epoll, &event, 1, 200, NULL);
  say("often in another language", monitorLooks > 100);
  signal(SIGURG, ignoreSignal);
  monitorLooks = 0;
  epoll_pwait(epoll, &event, 1, 210, NULL);
  say("seldom while idle", monitorLooks < 10);
  monitorLooks = 0;
  poll(NULL, 0, 10);
  say("often beside a call", monitorLooks > 5);
}

static long timeOfEpoll(int limitMs) {
  struct epoll_event event;
  const long start = milliseconds(CLOCK_MONOTONIC);
  for (int i = 0; i < 10; i++) epoll_pwait(epoll_create1(0), &event, 1, limitMs, NULL);
  return (milliseconds(CLOCK_MONOTONIC) - start) / 10;
}

static void goTimers(void) {
  say("another language", timeOfEpoll(5));
  signal(SIGURG, ignoreSignal);
  say("rounded down", timeOfEpoll(5));
  say("shortest", timeOfEpoll(1));
}

static void readiness(void) {
  int ends[2];
  if (pipe(ends) != 0) return;
  struct pollfd input = {ends[0], POLLIN, 0};
  long start = milliseconds(CLOCK_MONOTONIC);
  say("poll", poll(&input, 1, 700));
  say("took", (milliseconds(CLOCK_MONOTONIC) - start) / 100);
  const int timer = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK), group = epoll_create1(0);
  timerfd_settime(timer, 0, &(struct itimerspec){{0, 0}, {5, 0}}, NULL);
  struct epoll_event event = {.events = EPOLLIN, .data.fd = timer};
  epoll_ctl(group, EPOLL_CTL_ADD, timer, &event);
  start = milliseconds(CLOCK_MONOTONIC);
  say("epoll", epoll_wait(group, &event, 1, -1));
  say("took", (milliseconds(CLOCK_MONOTONIC) - start) / 1000);
  uint64_t times = 0;
  say("timer", read(timer, &times, sizeof times) == sizeof times && times == 1);
  if (write(ends[1], "x", 1) != 1) return;
  fd_set set;
  FD_ZERO(&set);
  FD_SET(ends[0], &set);
  say("select", select(ends[0] + 1, &set, NULL, NULL, NULL));
}

static void signalDescriptor(void) {
  sigset_t awaited;
  sigemptyset(&awaited);
  sigaddset(&awaited, SIGUSR1);
  sigprocmask(SIG_BLOCK, &awaited, NULL);
  const int descriptor = signalfd(-1, &awaited, SFD_NONBLOCK), group = epoll_create1(0);
  struct epoll_event event = {.events = EPOLLIN};
  epoll_ctl(group, EPOLL_CTL_ADD, descriptor, &event);
  if (fork() == 0) {
    waitFor(3000);
    kill(getppid(), SIGUSR1);
    _exit(0);
  }
  long start = milliseconds(CLOCK_MONOTONIC);
  say("epoll", epoll_wait(group, &event, 1, 9000));
  say("took", (milliseconds(CLOCK_MONOTONIC) - start) / 1000);
  struct signalfd_siginfo found;
  say("signal", read(descriptor, &found, sizeof found) == sizeof found ? (long)found.ssi_signo : -1);
  start = milliseconds(CLOCK_MONOTONIC);
  say("epoll", epoll_wait(group, &event, 1, 2000));
  say("took", (milliseconds(CLOCK_MONOTONIC) - start) / 1000);
  struct pollfd polled = {descriptor, POLLIN, 0};
  for (int i = 0; i < 2; i++) {
    if (fork() == 0) {
      waitFor(3000);
      kill(getppid(), SIGUSR1);
      _exit(0);
    }
    if (i == 0)
      say("poll", poll(&polled, 1, -1));
    else
      fcntl(descriptor, F_SETFL, 0);
    say("read", read(descriptor, &found, sizeof found) == sizeof found ? (long)found.ssi_signo : -1);
  }
}

/** Opens a file with a text of the simulator often, and counts those that have another text. */
static void *openOften(void *words) {
  const char *const *pair = words;
  long wrong = 0;
  for (int i = 0; i < 300; i++) {
    char text[8] = "";
    const int file = open(pair[0], O_RDONLY);
    wrong += read(file, text, 5) != 5 || strcmp(text, pair[1]) != 0;
    close(file);
  }
  return (void *)wrong;
}

static void systemFiles(void) {
  static const char *version[] = {"/proc/version", "Linux"}, *memory[] = {"/proc/meminfo", "MemTo"};
  pthread_t other;
  pthread_create(&other, NULL, openOften, version);
  void *wrong = openOften(memory), *wrongOfOther;
  pthread_join(other, &wrongOfOther);
  say("wrong texts", (long)wrong + (long)wrongOfOther);
}

/** Each way in which the number of a descriptor that never waits is reused for one that does. */
static void changedDescriptors(void) {
  for (int way = 0; way < 5; way++) {
    int ends[2], other[2], off = 0;
    char byte;
    if (pipe2(ends, O_NONBLOCK) != 0 || read(ends[0], &byte, 1) != -1 || pipe(other) != 0) exit(1);
    if (way == 0) fcntl(dup(ends[0]), F_SETFL, 0);
    if (way == 1) ioctl(ends[0], FIONBIO, &off);
    if (way == 2) dup2(other[0], ends[0]);
    if (way == 3) close(ends[0]);
    if (way == 4) syscall(SYS_close_range, ends[0], ends[0], 0);
    if (way >= 3 && dup(other[0]) != ends[0]) exit(1);
    const long start = milliseconds(CLOCK_MONOTONIC);
    if (fork() == 0) {
      waitFor(100);
      _exit(write(way < 2 ? ends[1] : other[1], "", 1) != 1);
    }
    if (read(ends[0], &byte, 1) == 1) say("waited", (milliseconds(CLOCK_MONOTONIC) - start) / 100);
  }
}

static void locks(void) {
  const int file = open("lock", O_RDWR | O_CREAT, 0600);
  flock(file, LOCK_EX);
  const pid_t other = fork();
  if (other == 0) {
    const long start = milliseconds(CLOCK_MONOTONIC);
    const int again = open("lock", O_RDWR);
    flock(again, LOCK_EX);
    _exit((int)((milliseconds(CLOCK_MONOTONIC) - start) / 100));
  }
  waitFor(410);
  flock(file, LOCK_UN);
  say("waited", endOf(other));
}

static void machine(void) {
  struct utsname names;
  char text[256] = "";
  uname(&names);
  const int hosts = open("/etc/hosts", O_RDONLY);
  if (read(hosts, text, sizeof text - 1) < 0) return;
  struct stat file;
  close(open("new", O_WRONLY | O_CREAT, 0600));
  stat("new", &file);
  printf("%s %s\n%s", names.nodename, names.release, text);
  say("pid", getpid());
  say("changed", file.st_mtime);
  say("outside", open("/proc/1/stat", O_RDONLY));
}

static const struct sockaddr_in server = {.sin_family = AF_INET, .sin_port = 0x901f /* 8080 */};

static struct sockaddr_in addressOf(const char *ip) {
  struct sockaddr_in address = server;
  inet_aton(ip, &address.sin_addr);
  return address;
}

/** On n1: answers each connection with the address that it sees. */
static void serve(void) {
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  waitFor(1000);
  if (bind(listener, (const void *)&server, sizeof server) != 0 || listen(listener, 8) != 0) exit(2);
  for (;;) {
    struct sockaddr_in client;
    socklen_t size = sizeof client;
    char text[64];
    const int connection = accept(listener, (void *)&client, &size);
    while (read(connection, text, sizeof text) > 0) {
      const int length = snprintf(text, sizeof text, "%s\n", inet_ntoa(client.sin_addr));
      if (write(connection, text, (size_t)length) != length) exit(3);
    }
    close(connection);
  }
}

static int connectTo(const char *ip) {
  const struct sockaddr_in address = addressOf(ip);
  const int connection = socket(AF_INET, SOCK_STREAM, 0);
  return connect(connection, (const void *)&address, sizeof address) == 0 ? connection : -errno;
}

static void ask(int connection, int limitMs) {
  char text[64] = "?";
  struct pollfd input = {connection, POLLIN, 0};
  const long start = milliseconds(CLOCK_MONOTONIC);
  if (write(connection, text, 1) != 1) say("write", -errno);
  if (poll(&input, 1, limitMs) == 0) {
    say("silence", limitMs);
    return;
  }
  const ssize_t size = read(connection, text, sizeof text - 1);
  text[size > 0 ? size : 0] = 0;
  text[strcspn(text, "\n")] = 0; // several answers may come together
  printf("answer %s%s\n", text, milliseconds(CLOCK_MONOTONIC) - start < 300 ? "" : ", late");
}

/** On n2. */
static void client(void) {
  say("refused", connectTo("10.0.0.1"));
  say("unreachable", connectTo("10.9.9.9"));
  waitFor(2000);
  const int connection = connectTo("10.0.0.1");
  say("connected", connection > 0);
  ask(connection, 5000);
  waitFor(3000); // the link is cut at 3 s, and healed at 8 s
  ask(connection, 1000);
  ask(connection, 60000);
}

static void network(void) {
  command("machines n1 n2");
  const pid_t first = startOn("n1", "serve"), second = startOn("n2", "client");
  waitFor(3000);
  say("drop", command("drop n2>n1"));
  waitFor(5000);
  say("heal", command("heal"));
  say("client", endOf(second));
  command("traffic");
  kill(first, SIGKILL);
  say("server", endOf(first));
}

/** On n2: waits for answers as Go does, and counts how often it wakes without one. */
static void edgeClient(void) {
  waitFor(2000);
  const int connection = connectTo("10.0.0.1"), epoll = epoll_create1(0);
  struct epoll_event event = {.events = EPOLLIN | EPOLLOUT | EPOLLET};
  fcntl(connection, F_SETFL, O_NONBLOCK);
  epoll_ctl(epoll, EPOLL_CTL_ADD, connection, &event);
  long needless = 0;
  for (int i = 0; i < 20; i++) {
    char text[64];
    if (write(connection, "?", 1) != 1 || read(connection, text, sizeof text) >= 0) exit(3);
    epoll_wait(epoll, &event, 1, 0);
    while (epoll_wait(epoll, &event, 1, -1) == 1 && read(connection, text, sizeof text) < 0) needless++;
  }
  say("needless wakes", needless);
}

static void edges(void) {
  command("machines n1 n2");
  startOn("n1", "serve");
  say("client", endOf(startOn("n2", "edgeClient")));
}

enum { NUMBERS = 500 };

/** On n1: counts the numbers that come out of order. */
static void receiveNumbers(void) {
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  if (bind(listener, (const void *)&server, sizeof server) != 0 || listen(listener, 8) != 0) exit(2);
  const int connection = accept(listener, NULL, NULL);
  long wrong = 0;
  for (int expected = 0, number; expected < NUMBERS; expected++)
    wrong += recv(connection, &number, sizeof number, MSG_WAITALL) != sizeof number || number != expected;
  say("out of order", wrong);
}

/** On n2. */
static void sendNumbers(void) {
  waitFor(1000);
  const int connection = connectTo("10.0.0.1");
  for (int i = 0; i < NUMBERS; i++) {
    if (write(connection, &i, sizeof i) != sizeof i) exit(3);
    waitFor(1);
  }
}

static void cutStream(void) {
  command("machines n1 n2");
  const pid_t receiver = startOn("n1", "receiveNumbers"), sender = startOn("n2", "sendNumbers");
  waitFor(1100);
  for (int i = 0; i < 20; i++) {
    command("drop n2>n1");
    waitFor(10);
    command("heal");
    waitFor(10);
  }
  endOf(sender);
  endOf(receiver);
}

/** What was lost comes late, and the answers stay in order. */
static void lossyStream(void) {
  command("machines n1");
  const pid_t child = startOn("n1", "serve");
  waitFor(2000);
  const int connection = connectTo("10.0.0.1");
  say("wrong share", command("loss 1 controller>n1"));
  say("loss", command("loss 0.3 controller>n1"));
  int late = 0;
  for (int i = 0; i < 50; i++) {
    char answer[64];
    const long start = milliseconds(CLOCK_MONOTONIC);
    if (write(connection, "?", 1) != 1 || read(connection, answer, sizeof answer) <= 0) exit(2);
    late += milliseconds(CLOCK_MONOTONIC) - start >= 200;
  }
  say("some are late", late > 5 && late < 30);
  command("heal");
  ask(connection, 1000);
  kill(child, SIGKILL);
}

static void resets(void) {
  command("machines n1");
  const pid_t child = startOn("n1", "serve");
  char byte;
  waitFor(2000);
  const int connection = connectTo("10.0.0.1");
  ask(connection, 1000);
  command("reset controller>n1");
  say("read", read(connection, &byte, 1) < 0 ? -errno : 0);
  say("new", connectTo("10.0.0.1"));
  command("heal");
  say("healed", connectTo("10.0.0.1") > 0);
  const struct sockaddr_in address = addressOf("10.0.0.1");
  const int opening = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  for (int i = 0; i < 2; i++) {
    say("opening", connect(opening, (const void *)&address, sizeof address) == 0 ? 0 : -errno);
    command("reset controller>n1");
  }
  kill(child, SIGKILL);
}

/** On n1 and n2: sends to the other machine, and prints what comes from there. */
static void gossip(void) {
  struct utsname names;
  uname(&names);
  const int isFirst = strcmp(names.nodename, "n1") == 0, socket_ = socket(AF_INET, SOCK_DGRAM, 0);
  struct sockaddr_in other = addressOf(isFirst ? "10.0.0.2" : "10.0.0.1"), sender;
  bind(socket_, (const void *)&server, sizeof server);
  for (int i = 0; i < 4; i++) {
    char text[16];
    socklen_t size = sizeof sender;
    waitFor(1000);
    sendto(socket_, &i, sizeof i, 0, (const void *)&other, sizeof other);
    waitFor(100);
    const ssize_t length = recvfrom(socket_, text, sizeof text, MSG_DONTWAIT, (void *)&sender, &size);
    printf("%s round %d: %s\n", names.nodename, i, length == sizeof i ? inet_ntoa(sender.sin_addr) : "nothing");
    fflush(stdout);
  }
}

static void datagrams(void) {
  command("machines n1 n2");
  const pid_t first = startOn("n1", "gossip"), second = startOn("n2", "gossip");
  waitFor(2500);
  command("drop n1>n2");
  endOf(first);
  endOf(second);
}

static void clockOnMachine(void) {
  const long wall = milliseconds(CLOCK_REALTIME), steady = milliseconds(CLOCK_MONOTONIC);
  waitFor(10000);
  printf("wall %ld steady %ld\n", (milliseconds(CLOCK_REALTIME) - wall + 50) / 100,
         (milliseconds(CLOCK_MONOTONIC) - steady + 50) / 100);
}

static void clockFaults(void) {
  command("machines n1");
  pid_t child = startOn("n1", "clockOnMachine");
  waitFor(5000);
  command("clock n1 -2000");
  endOf(child);
  command("clock n1");
  command("rate n1 2");
  endOf(startOn("n1", "clockOnMachine"));
  command("rate n1 1");
  command("monotonic-rate n1 2");
  const long start = milliseconds(CLOCK_MONOTONIC);
  endOf(startOn("n1", "clockOnMachine"));
  say("took", (milliseconds(CLOCK_MONOTONIC) - start + 50) / 100);
}

static void leaveFile(void) {
  say("files of others", access("/tmp/left", F_OK) == 0);
  close(open("/tmp/left", O_WRONLY | O_CREAT, 0600));
  say("order", command("heal"));
}

static void directories(void) {
  command("machines n1 n2");
  say("wrong order", command("heel"));
  close(open("/tmp/left", O_WRONLY | O_CREAT, 0600));
  endOf(startOn("n1", "leaveFile"));
  endOf(startOn("n2", "leaveFile"));
  endOf(startOn("n1", "leaveFile"));
}

static void freeze(void) {
  command("machines n1");
  const pid_t child = startOn("n1", "clocks");
  waitFor(1000);
  command("freeze n1");
  waitFor(7200000);
  say("ended", waitpid(child, NULL, WNOHANG));
  command("thaw n1");
  say("end", endOf(child));
}

/** On n1: tells its client what it saw first: the client's request, a message of its peer, or its timer. */
static void pausedServer(void) {
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  if (bind(listener, (const void *)&server, sizeof server) != 0 || listen(listener, 8) != 0) exit(2);
  const int client = accept(listener, NULL, NULL), peer = accept(listener, NULL, NULL);
  for (char text[256];;) {
    struct pollfd both[] = {{client, POLLIN, 0}, {peer, POLLIN, 0}};
    const char *first = poll(both, 2, 500) == 0 ? "t" : both[1].revents != 0 ? "p" : "c";
    recv(peer, text, sizeof text, MSG_DONTWAIT);
    if (recv(client, text, 1, MSG_DONTWAIT) == 1 && write(client, first, 1) != 1) exit(3);
  }
}

static void heartbeats(void) {
  const int connection = connectTo("10.0.0.1");
  while (write(connection, "h", 1) == 1) waitFor(100);
}

static void pauses(void) {
  command("machines n1 n2");
  const pid_t paused = startOn("n1", "pausedServer");
  waitFor(100);
  const int connection = connectTo("10.0.0.1");
  startOn("n2", "heartbeats");
  char seen[41] = "";
  long slowest = 0;
  for (int i = 0; i < 40; i++) {
    waitFor(1000);
    kill(paused, SIGSTOP);
    waitFor(1000);
    if (write(connection, "?", 1) != 1) exit(2);
    waitFor(10);
    kill(paused, SIGCONT);
    const long resumed = milliseconds(CLOCK_MONOTONIC);
    if (read(connection, &seen[i], 1) != 1) exit(3);
    if (milliseconds(CLOCK_MONOTONIC) - resumed > slowest) slowest = milliseconds(CLOCK_MONOTONIC) - resumed;
  }
  int clients = 0;
  for (int i = 0; i < 40; i++) clients += seen[i] == 'c';
  say("often the client first", clients >= 10);
  say("also the peer first", strchr(seen, 'p') != NULL);
  say("the timer first", strchr(seen, 't') != NULL);
  say("threads are a little late", slowest > 20 && slowest < 60);
}

static void replies(void) {
  command("machines n1");
  const pid_t server_ = startOn("n1", "serve");
  waitFor(2000);
  command("at n1 replies 2: kill n1");
  const int connection = connectTo("10.0.0.1");
  ask(connection, 1000);
  ask(connection, 1000);
  say("server", endOf(server_));
  ask(connection, 1000);
}

static void writeLine(int file, int number) {
  char line[16];
  const int length = snprintf(line, sizeof line, "line %d\n", number);
  if (write(file, line, (size_t)length) != length) exit(1);
}

/** On n1: five lines are synced and five are not. A file is replaced, and another one removed. */
static void store(void) {
  const int log = open("log", O_WRONLY | O_CREAT | O_APPEND, 0600), old = open("state", O_WRONLY | O_CREAT, 0600);
  const int removed = open("removed", O_WRONLY | O_CREAT, 0600);
  writeLine(old, 1);
  writeLine(removed, 1);
  fsync(old);
  fsync(removed);
  for (int i = 0; i < 5; i++) writeLine(log, i);
  fsync(log);
  for (int i = 5; i < 10; i++) writeLine(log, i);
  const int new = open("state.new", O_WRONLY | O_CREAT, 0600);
  writeLine(new, 2);
  rename("state.new", "state");
  unlink("removed");
  for (;;) pause();
}

/** The last line of a file. */
static void show(const char *name) {
  char text[256] = "nothing";
  const int file = open(name, O_RDONLY);
  const ssize_t size = read(file, text, sizeof text);
  printf("%s: %.6s\n", name, text + (size < 7 ? 0 : size - 7));
  fflush(stdout);
  close(file);
}

static void configure(void) {
  static const char text[1000];
  const int file = open("configuration", O_WRONLY | O_CREAT, 0600);
  writeLine(file, 1);
  close(file);
  // One of these has the inode number that the other one has on its file system.
  for (int i = 0; i < 100; i++) {
    char path[32];
    snprintf(path, sizeof path, "/tmp/%d", i);
    const int other = open(path, O_WRONLY | O_CREAT, 0600);
    if (write(other, text, sizeof text) != sizeof text || pwrite(other, text, 100, 500) != 100) exit(2);
    close(other);
  }
}

enum { MAPPED_SIZE = 10000 };

/** Grows a file, and writes to the end of it through memory. */
static void mapFile(void) {
  const int file = open("mapped", O_RDWR | O_CREAT, 0600);
  if (fsync(file) != 0 || ftruncate(file, MAPPED_SIZE) != 0) exit(2);
  char *bytes = mmap(NULL, MAPPED_SIZE, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  bytes[MAPPED_SIZE - 1] = 1;
}

static void power(void) {
  command("machines n1");
  say("without a disk", command("power n1 off"));
  command("disk n1");
  endOf(startOn("n1", "configure"));
  command("disk n1");
  endOf(startOn("n1", "mapFile"));
  const pid_t child = startOn("n1", "store");
  waitFor(1000);
  say("off", command("power n1 off"));
  say("store", endOf(child));
  show("log");
  show("state");
  show("removed");
  show("configuration");
  struct stat mapped;
  say("mapped", stat("mapped", &mapped) == 0 ? mapped.st_size : -errno);
  command("power n1 on");
  say("again", endOf(startOn("n1", "leaveFile")));
}

static void loseAll(void) {
  command("machines n1");
  command("disk n1");
  const pid_t child = startOn("n1", "store");
  waitFor(1000);
  command("lose-all n1");
  command("power n1 off");
  endOf(child);
  show("log");
  show("state");
  show("removed");
}

/** Nothing but the flag syncs the file and its name. */
static void writeSynced(void) {
  const int file = open("journal.new", O_WRONLY | O_CREAT | O_DSYNC, 0600);
  if (ftruncate(file, 7) != 0 || rename("journal.new", "journal") != 0) exit(2);
  writeLine(file, 1);
}

static void syncMapped(void) {
  const int file = open("journal", O_RDWR | O_CREAT, 0600);
  if (ftruncate(file, 7) != 0) exit(2);
  char *bytes = mmap(NULL, 7, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  memcpy(bytes, "line 2\n", 7);
  msync(bytes, 7, MS_SYNC);
}

static void otherSyncs(void) {
  command("machines n1");
  for (int i = 0; i < 8; i++) {
    command("disk n1");
    endOf(startOn("n1", i < 4 ? "writeSynced" : "syncMapped"));
    command("power n1 off");
    show("journal");
    unlink("journal");
    command("power n1 on");
  }
}

/** Killed between a write and its sync. */
static void moments(void) {
  command("machines n1");
  command("disk n1");
  command("at n1 writes 4: kill n1");
  say("store", endOf(startOn("n1", "store")));
  show("log");
  command("at n1 syncs 3: power n1 off");
  say("store", endOf(startOn("n1", "store")));
  show("state");
}

/** As Go waits for a program that it has started. */
static void children(void) {
  const pid_t child = fork();
  if (child == 0) {
    waitFor(100);
    _exit(3);
  }
  siginfo_t end = {0};
  int status = 0;
  say("waitid", waitid(P_PID, (id_t)child, &end, WEXITED | WNOWAIT));
  say("is its", end.si_pid == child && wait4(child, &status, 0, NULL) == child);
  say("exit code", WEXITSTATUS(status));
}

/** The reader opens the pipe a second before the writer. */
static void namedPipe(void) {
  char text[8] = "";
  mkfifo("/tmp/pipe", 0600);
  const pid_t child = fork();
  if (child == 0) {
    waitFor(1000);
    const int in = open("/tmp/pipe", O_WRONLY);
    _exit(write(in, "hello", 5) == 5 ? 0 : 1);
  }
  const long start = milliseconds(CLOCK_MONOTONIC);
  const int out = open("/tmp/pipe", O_RDONLY);
  say("read", read(out, text, sizeof text));
  printf("%s after %ld s\n", text, (milliseconds(CLOCK_MONOTONIC) - start) / 1000);
  say("end", endOf(child));
  if (fork() == 0) {
    waitFor(1000);
    _exit(open("/tmp/pipe", O_RDONLY) < 0);
  }
  say("writer", open("/tmp/pipe", O_WRONLY) >= 0);
}

static aio_context_t submitted;

static void *submitLater(void *file) {
  static char text[] = "late", read_[5];
  const unsigned descriptor = (unsigned)*(int *)file;
  struct iocb write_ = {.aio_fildes = descriptor, .aio_lio_opcode = IOCB_CMD_PWRITE, .aio_buf = (uintptr_t)text, .aio_nbytes = 4};
  struct iocb again = {.aio_fildes = descriptor, .aio_lio_opcode = IOCB_CMD_PREAD, .aio_buf = (uintptr_t)read_, .aio_nbytes = 4};
  struct iocb *both[] = {&write_, &again};
  waitFor(500);
  say("first", syscall(SYS_io_submit, submitted, 1, both));
  waitFor(500);
  say("second", syscall(SYS_io_submit, submitted, 1, both + 1));
  return read_;
}

/** One thread waits for what another one submits. */
static void asynchronousFiles(void) {
  struct io_event events[2];
  struct timespec shortly = {0, 5000000};
  pthread_t other;
  void *text;
  int file = open("/tmp/asynchronous", O_RDWR | O_CREAT, 0600);
  say("setup", syscall(SYS_io_setup, 2, &submitted));
  say("too early", syscall(SYS_io_getevents, submitted, 1, 2, events, &shortly));
  const long start = milliseconds(CLOCK_MONOTONIC);
  pthread_create(&other, NULL, submitLater, &file);
  say("ended", syscall(SYS_io_getevents, submitted, 2, 2, events, NULL));
  say("after", (milliseconds(CLOCK_MONOTONIC) - start) / 10);
  say("both", events[0].obj != events[1].obj && events[0].res == 4 && events[1].res == 4);
  pthread_join(other, &text);
  printf("read %s\n", (char *)text);
}

/** As the kernel lists them, and as each names its own address. */
static void interfaces(void) {
  struct ifaddrs *list;
  const int file = socket(AF_INET, SOCK_DGRAM, 0);
  if (getifaddrs(&list) != 0) exit(1);
  for (const struct ifaddrs *each = list; each != NULL; each = each->ifa_next) {
    struct ifreq entry = {0};
    if (each->ifa_addr == NULL || each->ifa_addr->sa_family != AF_INET) continue;
    snprintf(entry.ifr_name, sizeof entry.ifr_name, "%s", each->ifa_name);
    ioctl(file, SIOCGIFADDR, &entry);
    printf("%s %u ", each->ifa_name, if_nametoindex(each->ifa_name));
    printf("%s ", inet_ntoa(((struct sockaddr_in *)each->ifa_addr)->sin_addr));
    printf("%s\n", inet_ntoa(((struct sockaddr_in *)&entry.ifr_addr)->sin_addr));
  }
  const struct sockaddr_in outside = {.sin_family = AF_INET, .sin_port = 53, .sin_addr.s_addr = 0x08080808};
  struct sockaddr_in own;
  socklen_t size = sizeof own;
  connect(file, (const void *)&outside, sizeof outside);
  getsockname(file, (void *)&own, &size);
  printf("sends from %s\n", inet_ntoa(own.sin_addr));
}

static volatile int isDone;

static void *finishLater(void *nothing) {
  waitFor(1);
  isDone = 1;
  return nothing;
}

/** Waits for another thread without any call. */
static void loop(void) {
  pthread_t other;
  pthread_create(&other, NULL, finishLater, NULL);
  while (!isDone) continue;
  say("done", isDone);
}

/** Runs for longer than the simulator lets a thread run without a call. */
static void calculation(void) {
  pthread_t other;
  unsigned long count = 0;
  pthread_create(&other, NULL, finishLater, NULL);
  while (!isDone) count++;
  say("done", count > 0);
}

/** On arm64 this is a loop of exclusive accesses, which single steps must not keep from ending. */
static void addAtomically(volatile long *number, long amount) {
#ifdef __aarch64__
  __asm__ volatile("1: ldaxr x9, %0; add x9, x9, %1; stlxr w10, x9, %0; cbnz w10, 1b" : "+Q"(*number) : "r"(amount) : "x9", "x10");
#else
  __atomic_fetch_add(number, amount, __ATOMIC_SEQ_CST);
#endif
}

static void addUntilDone(long amount) {
  static volatile long number;
  pthread_t other;
  pthread_create(&other, NULL, finishLater, NULL);
  while (!isDone) addAtomically(&number, amount);
  say("done", isDone);
}

static void atomicLoop(void) {
  addUntilDone(0);
}

static void atomicCalculation(void) {
  addUntilDone(1);
}

#ifdef __aarch64__
static unsigned long counterMilliseconds(void) {
  unsigned long count, frequency;
  __asm__ volatile("mrs %0, cntvct_el0; mrs %1, cntfrq_el0" : "=r"(count), "=r"(frequency));
  return count / (frequency / 1000);
}

static unsigned long signedPointer(void) {
  register unsigned long pointer __asm__("x17") = 0x400000, salt __asm__("x16") = 0;
  __asm__ volatile("hint #8" : "+r"(pointer) : "r"(salt)); // pacia1716
  return pointer;
}
#else
static unsigned long counterMilliseconds(void) {
  return __builtin_ia32_rdtsc() / 1000000;
}

static unsigned long signedPointer(void) {
  return 0x400000;
}
#endif

/** What a program can read from the CPU without the kernel. */
static void processorState(void) {
  const unsigned long before = counterMilliseconds();
  waitFor(5000);
  say("counted", (long)(counterMilliseconds() - before) / 1000);
  printf("pointer %lx\n", signedPointer());
}

static volatile long reads;

static void *readEnd(void *ends) {
  char byte;
  close(((int *)ends)[1]);
  while (read(((int *)ends)[0], &byte, 1) == 0) reads++;
  return NULL;
}

static void *readClock(void *nothing) {
  while (milliseconds(CLOCK_MONOTONIC) > 0) continue;
  return nothing;
}

/** One thread overlooks the end of a stream, and one reads the clock. */
static void spinningThreads(void) {
  pthread_t reader, watcher;
  int ends[2];
  if (pipe(ends) != 0) exit(1);
  pthread_create(&reader, NULL, readEnd, ends);
  pthread_create(&watcher, NULL, readClock, NULL);
  waitFor(300);
  const long start = milliseconds(CLOCK_MONOTONIC);
  for (int i = 0; i < 1000; i++) close(open("/dev/null", O_RDONLY));
  say("others go on", milliseconds(CLOCK_MONOTONIC) - start < 10);
  say("few reads", reads < 50000);
  int yields = 0;
  for (const long end = milliseconds(CLOCK_MONOTONIC) + 5; milliseconds(CLOCK_MONOTONIC) < end; yields++) sched_yield();
  say("few yields", yields < 50);
  _exit(0);
}

static void busyThreads(void) {
  exit(endOf(startOn("n1", "spinningThreads")));
}

static void busyController(void) {
  const long start = milliseconds(CLOCK_MONOTONIC);
  for (int i = 0; i < 10000; i++) close(open("/dev/null", O_RDONLY));
  say("work took", milliseconds(CLOCK_MONOTONIC) - start);
  while (milliseconds(CLOCK_MONOTONIC) < start + 50) continue;
  say("spinning took", milliseconds(CLOCK_MONOTONIC) - start);
}

static void endlessCalls(void) {
  for (;;) sched_yield();
}

static void endlessLoop(void) {
  while (!isDone) continue;
}

static void deadlock(void) {
  int ends[2];
  char byte;
  if (pipe(ends) == 0 && read(ends[0], &byte, 1) != 1) exit(1);
}

#define PROGRAM(name) \
  { #name, name }
int main(int count, char **arguments) {
  static const struct {
    const char *name;
    void (*run)(void);
  } programs[] = {
      PROGRAM(clocks),         PROGRAM(randomness),  PROGRAM(threads),   PROGRAM(signals),    PROGRAM(pipes),
      PROGRAM(readiness),      PROGRAM(locks),       PROGRAM(machine),   PROGRAM(serve),      PROGRAM(client),
      PROGRAM(network),        PROGRAM(resets),      PROGRAM(gossip),    PROGRAM(datagrams),  PROGRAM(freeze),
      PROGRAM(clockOnMachine), PROGRAM(clockFaults), PROGRAM(leaveFile), PROGRAM(directories),    PROGRAM(replies),
      PROGRAM(store),       PROGRAM(power),     PROGRAM(moments),    PROGRAM(loop),
      PROGRAM(deadlock),       PROGRAM(systemFiles), PROGRAM(readers),   PROGRAM(clockLoops),
      PROGRAM(signalDescriptor), PROGRAM(cutStream), PROGRAM(lossyStream),
      PROGRAM(receiveNumbers), PROGRAM(sendNumbers), PROGRAM(configure),
      PROGRAM(mapFile), PROGRAM(interfaces), PROGRAM(calculation), PROGRAM(children), PROGRAM(asynchronousFiles), PROGRAM(namedPipe),
      PROGRAM(goMonitor), PROGRAM(writeSynced), PROGRAM(syncMapped), PROGRAM(otherSyncs), PROGRAM(loseAll),
      PROGRAM(endlessLoop), PROGRAM(busyThreads), PROGRAM(spinningThreads), PROGRAM(busyController),
      PROGRAM(endlessCalls), PROGRAM(changedDescriptors),
      PROGRAM(pausedServer), PROGRAM(heartbeats), PROGRAM(pauses), PROGRAM(goTimers), PROGRAM(edgeClient), PROGRAM(edges),
      PROGRAM(atomicLoop), PROGRAM(atomicCalculation), PROGRAM(processorState),
  };
  self = arguments[0];
  for (size_t i = 0; i < sizeof programs / sizeof *programs; i++)
    if (count == 2 && strcmp(arguments[1], programs[i].name) == 0) {
      programs[i].run();
      return 0;
    }
  return 98;
}
