// What processes see of faults, which cannot be compared with the real kernel without root: `faults NAME`. Each
// scenario runs on the controller and starts its parts on other machines.

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <semaphore.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static char *self;
static const char *argument;

static long seconds(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return time.tv_sec + (time.tv_nsec >= 500000000);
}

static void sleepMs(long ms) {
  nanosleep(&(struct timespec){ms / 1000, ms % 1000 * 1000000}, NULL);
}

static const char *readText(const char *path) {
  static char text[8192];
  const int file = open(path, O_RDONLY);
  const ssize_t size = read(file, text, sizeof text - 1);
  text[size < 0 ? 0 : size] = 0;
  close(file);
  return text;
}

#define COMMAND(text) readText("/sim/" text)

static pid_t startOn(const char *machine, const char *name, const char *value) {
  char variable[64];
  snprintf(variable, sizeof variable, "SIM_MACHINE=%s", machine);
  const pid_t child = fork();
  if (child == 0) _exit(execle(self, self, name, value, (char *)NULL, (char *[]){variable, NULL}));
  return child;
}

static void runOn(const char *machine, const char *name, const char *value) {
  waitpid(startOn(machine, name, value), NULL, 0);
}

static void powerCycle(void) {
  COMMAND("power n1 off");
  COMMAND("power n1 on");
}

static void showBoot(void) {
  printf("%.8s %ld\n", readText("/proc/sys/kernel/random/boot_id"), seconds(CLOCK_MONOTONIC));
}

static void createSegment(void) {
  puts(shmget(1234, 64, IPC_CREAT | IPC_EXCL | 0600) < 0 ? "exists" : "created");
}

static void sharedMemory(void) {
  runOn("n1", "createSegment", "");
  runOn("n1", "createSegment", "");
  runOn("n2", "createSegment", "");
  powerCycle();
  runOn("n1", "createSegment", "");
}

static void reboot(void) {
  runOn("n1", "showBoot", "");
  COMMAND("kill n1");
  runOn("n1", "showBoot", "");
  powerCycle();
  runOn("n1", "showBoot", "");
}

static void waitForWallClock(void) {
  const long start = seconds(CLOCK_MONOTONIC);
  const struct itimerspec until = {.it_value = {seconds(CLOCK_REALTIME) + 10, 0}};
  sem_t never;
  sem_init(&never, 0, 0);
  if (strcmp(argument, "futex") == 0) sem_timedwait(&never, &until.it_value);
  if (strcmp(argument, "sleep") == 0) clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &until.it_value, NULL);
  if (strcmp(argument, "relative") == 0) sleepMs(10000);
  if (strcmp(argument, "timer") == 0) {
    const int timer = timerfd_create(CLOCK_REALTIME, 0);
    timerfd_settime(timer, TFD_TIMER_ABSTIME, &until, NULL);
    poll(&(struct pollfd){timer, POLLIN, 0}, 1, -1);
  }
  printf("%s %ld\n", argument, seconds(CLOCK_MONOTONIC) - start);
}

static void clockJumps(void) {
  const char *ways[] = {"futex", "sleep", "timer", "relative"};
  for (int i = 0; i < 8; i++) {
    const pid_t child = startOn("n1", "waitForWallClock", ways[i / 2]);
    sleepMs(2000);
    readText(i % 2 == 0 ? "/sim/clock n1 -5000" : "/sim/clock n1 5000");
    waitpid(child, NULL, 0);
  }
}

static const struct sockaddr_in first = {AF_INET, 0x901f /* 8080 */, {0x0100000a /* 10.0.0.1 */}, {0}};

static void acceptForever(void) {
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  if (bind(listener, (const void *)&first, sizeof first) != 0 || listen(listener, 8) != 0) exit(2);
  for (;;) accept(listener, NULL, NULL);
}

static void setTcpOption(int socket, int name, int value) {
  setsockopt(socket, IPPROTO_TCP, name, &value, sizeof value);
}

/** Connects to n1, and prints how and when the connection ends. The words of the argument say what else it does. */
static void watchConnection(void) {
  static char bytes[1 << 20];
  const int connection = socket(AF_INET, SOCK_STREAM, 0);
  const long start = seconds(CLOCK_MONOTONIC);
  setsockopt(connection, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){2000, 0}, sizeof(struct timeval));
  if (strstr(argument, "user-timeout") != NULL) setTcpOption(connection, TCP_USER_TIMEOUT, 3000);
  if (strstr(argument, "keep-alive") != NULL) {
    setsockopt(connection, SOL_SOCKET, SO_KEEPALIVE, &(int){1}, sizeof(int));
    setTcpOption(connection, TCP_KEEPIDLE, 5);
    setTcpOption(connection, TCP_KEEPINTVL, 2);
    setTcpOption(connection, TCP_KEEPCNT, 3);
  }
  if (strstr(argument, "late") != NULL) sleepMs(2000);
  long result = connect(connection, (const void *)&first, sizeof first);
  if (result == 0 && strstr(argument, "sends") != NULL) {
    sleepMs(2000);
    result = send(connection, "?", 1, 0);
  }
  for (int i = 0; i < 20 && result >= 0 && strstr(argument, "bursts") != NULL; i++) {
    result = send(connection, bytes, 1000, 0);
    sleepMs(100);
  }
  while (result >= 0 && strstr(argument, "floods") != NULL) result = send(connection, bytes, sizeof bytes, 0);
  if (result >= 0) result = recv(connection, bytes, 1, 0);
  printf("%s after %ld s\n", result < 0 ? strerror(errno) : "End of file", seconds(CLOCK_MONOTONIC) - start);
}

/** The argument is `FAULT:CLIENT`. The fault comes 1 s after the client's start, and a reboot 9 s later. */
static void connection(void) {
  char fault[64];
  startOn("n1", "acceptForever", "");
  sleepMs(1000);
  const pid_t client = startOn("n2", "watchConnection", strchr(argument, ':') + 1);
  sleepMs(1000);
  snprintf(fault, sizeof fault, "/sim/%.*s", (int)strcspn(argument, ":"), argument);
  readText(fault);
  sleepMs(9000);
  COMMAND("power n1 on");
  waitpid(client, NULL, 0);
}

static void writeUnsynced(void) {
  const int source = open("source", O_RDWR | O_CREAT, 0600), file = open("file", O_RDWR | O_CREAT | O_TRUNC, 0600);
  if (write(source, "new", 3) != 3 || write(file, "old", 3) != 3) exit(2);
  sync();
  if (strcmp(argument, "write") == 0 && pwrite(file, "new", 3, 0) != 3) exit(2);
  if (strcmp(argument, "mmap") == 0) memcpy(mmap(NULL, 3, PROT_WRITE, MAP_SHARED, file, 0), "new", 3);
  if (strcmp(argument, "sendfile") == 0) sendfile(file, source, &(off_t){lseek(file, 0, SEEK_SET)}, 3);
  if (strcmp(argument, "copy") == 0) copy_file_range(source, &(off_t){0}, file, &(off_t){0}, 3, 0);
  if (strcmp(argument, "rename") == 0) rename("source", "file");
}

/** Prints in how many of 12 rounds a change survives, if the power fails after 1 s and after 40 s. */
static void writeback(void) {
  for (long delayMs = 1000; delayMs <= 40000; delayMs *= 40) {
    int survived = 0;
    for (int round = 0; round < 12; round++) {
      runOn("n1", "writeUnsynced", argument);
      sleepMs(delayMs);
      powerCycle();
      const bool isNew = strcmp(readText("file"), "new") == 0, isOld = strcmp(readText("file"), "old") == 0;
      if (isNew == isOld || isOld != (strstr(COMMAND("losses n1"), "/file\"") != NULL)) exit(3);
      survived += isNew;
    }
    printf("%s\n", survived == 12 ? "all" : "some are lost");
  }
}

#define PROGRAM(name) \
  { #name, name }
int main(int count, char **arguments) {
  static const struct {
    const char *name;
    void (*run)(void);
  } programs[] = {
      PROGRAM(showBoot),   PROGRAM(reboot), PROGRAM(createSegment), PROGRAM(sharedMemory),
             PROGRAM(waitForWallClock),
      PROGRAM(clockJumps), PROGRAM(acceptForever), PROGRAM(watchConnection),
      PROGRAM(connection), PROGRAM(writeUnsynced), PROGRAM(writeback),
  };
  self = arguments[0];
  argument = count > 2 ? arguments[2] : "";
  COMMAND("machines n1 n2"); // only `controller` can give commands
  COMMAND("disk n1");
  for (size_t i = 0; i < sizeof programs / sizeof *programs; i++) {
    if (strcmp(arguments[1], programs[i].name) != 0) continue;
    programs[i].run();
    return 0;
  }
  return 98;
}
