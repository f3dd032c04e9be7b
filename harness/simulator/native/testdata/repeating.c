// Programs through which real time or the real machine could enter a run. The first argument names one, which runs on a node.
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static char *self, *argument;
static volatile int isDone;

static long microseconds(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000000 + time.tv_nsec / 1000;
}

/** The general registers are the same in each round. */
static void computeInVectors(void) {
  double total = 0;
  while (total < 1e8) total++;
  isDone = total < 0;
}

static void computeInMemory(void) {
  static volatile double total;
  static volatile int isLeft = 1;
  while (isLeft) {
    total++;
    isLeft = total < 2e7;
#ifdef __x86_64__
    __asm__ volatile("pxor %%xmm0, %%xmm0; pxor %%xmm1, %%xmm1; pxor %%xmm2, %%xmm2; pxor %%xmm3, %%xmm3"
                     :
                     :
                     : "xmm0", "xmm1", "xmm2", "xmm3");
#endif
  }
}

/** As OpenSSL's ciphers do. */
static void computeWithSavedFlags(void) {
#ifdef __x86_64__
  for (int i = 0; i < 50000000; i++) __asm__ volatile("sub $128, %%rsp; pushfq; nop; popfq; add $128, %%rsp" : : : "cc");
#endif
}

static void computations(void) {
  const long start = microseconds();
  computeInVectors();
  computeInMemory();
  computeWithSavedFlags();
  printf("took %ld\n", (microseconds() - start) / 1000);
}

static void *finishLater(void *unused) {
  usleep(5000);
  isDone = 1;
  return unused;
}

static void spinAfterComputing(void) {
  pthread_t other;
  pthread_create(&other, NULL, finishLater, NULL);
  computeInVectors();
  while (!isDone) continue;
  printf("done at %ld\n", microseconds());
}

static void spinInPoll(void) {
  pthread_t other;
  int failures = 0;
  pthread_create(&other, NULL, finishLater, NULL);
#ifdef __x86_64__ // elsewhere this call is trapped
  while (!isDone) failures |= poll(NULL, 0, 0);
#endif
  printf("failures %d\n", failures);
}

/** Each of the calls takes the kernel several ticks. */
static void largeProcesses(void) {
  enum { SIZE = 400 << 20 };
  int failures = 0, status;
  for (int i = 0; i < 4; i++) {
    if (fork() == 0) {
      char *memory = mmap(NULL, SIZE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
      madvise(memory, SIZE, MADV_NOHUGEPAGE);
      memset(memory, 1, SIZE);
      if (i % 2 == 0) execl("/bin/true", "true", (char *)NULL);
      _exit(0);
    }
    failures += wait(&status) < 0 || status != 0;
  }
  printf("failures %d\n", failures);
}

static void randomness(void) {
  uint64_t value = 0;
  const int device = open("/dev/urandom", O_RDONLY);
  if (pread(device, &value, sizeof value, 0) == sizeof value) printf("pread %lx\n", value);
  if (preadv(device, &(struct iovec){&value, sizeof value}, 1, 0) == sizeof value) printf("preadv %lx\n", value);
#ifdef __x86_64__
  __asm__ volatile("1: rdrand %%rax; jnc 1b" : "=a"(value) : : "cc");
  printf("rax %lx\n", value);
  __asm__ volatile("1: rdrand %%r10; mov %%r10, %0; jnc 1b" : "=m"(value) : : "cc", "r10");
  printf("r10 %lx\n", value);
#endif
}

static void show(int directory, const char *name) {
  char text[20] = "";
  const int file = openat(directory, name, O_RDONLY);
  if (file >= 0 && read(file, text, sizeof text - 1) < 0) strcpy(text, "directory");
  printf("%s: %.*s\n", name, (int)strcspn(text, "\n"), file < 0 ? "" : text);
  if (file < 0) printf("hidden\n");
}

static void procFiles(void) {
  const int proc = open("/proc", O_RDONLY);
  const char *const names[] = {"interrupts", "self/fdinfo/0", "sys/fs/inode-nr", "./vmstat", "net/sockstat",
                               "self/io", "version", "self/comm", "self/fd"};
  for (size_t i = 0; i < sizeof names / sizeof *names; i++) show(proc, names[i]);
}

static void fileTimes(void) {
  struct stat status;
  if (stat(argument, &status) == 0)
    printf("%ld %ld %ld\n", (long)status.st_atime, (long)status.st_mtime, (long)status.st_ctime);
}

/** Copies the first byte of a file that the test changes between runs. */
static char input(void) {
  char byte = 0;
  return read(open(argument, O_RDONLY), &byte, 1) == 1 ? byte : 0;
}

static void toLog(void) {
  printf("%c\n", input());
}

static void toFile(void) {
  if (pwrite(creat("data", 0644), &(char){input()}, 1, 0) != 1) exit(1);
}

static void toCopy(void) {
  if (sendfile(creat("data", 0644), open(argument, O_RDONLY), NULL, 1) != 1) exit(1);
}

static void toName(void) {
  char name[16];
  snprintf(name, sizeof name, "wal-%d", input());
  if (creat(name, 0644) < 0) exit(1);
}

static void toMapping(void) {
  const int file = open("data", O_RDWR | O_CREAT, 0644);
  if (ftruncate(file, 1 << 20) != 0) exit(1);
  ((char *)mmap(NULL, 1 << 20, PROT_WRITE, MAP_SHARED, file, 0))[100000] = input();
}

static void toResult(void) {
  struct stat status;
  stat(input() == 'a' ? "." : "missing", &status);
}

static int runOnNode(char **arguments) {
  int status;
  close(open("/sim/machines n1", O_RDONLY));
  if (fork() == 0) execve(self, arguments, (char *[]){"SIM_MACHINE=n1", NULL});
  return wait(&status) > 0 && WIFEXITED(status) ? WEXITSTATUS(status) : 99;
}

#define PROGRAM(name) \
  { #name, name }
int main(int count, char **arguments) {
  static const struct {
    const char *name;
    void (*run)(void);
  } programs[] = {
      PROGRAM(computations), PROGRAM(spinAfterComputing), PROGRAM(spinInPoll), PROGRAM(largeProcesses),
      PROGRAM(randomness),   PROGRAM(procFiles),          PROGRAM(fileTimes),  PROGRAM(toLog),
      PROGRAM(toFile),       PROGRAM(toMapping),          PROGRAM(toResult),   PROGRAM(toCopy),
      PROGRAM(toName),
  };
  self = arguments[0];
  argument = count > 2 ? arguments[2] : "";
  if (getenv("SIM_MACHINE") == NULL) return runOnNode(arguments);
  for (size_t i = 0; i < sizeof programs / sizeof *programs; i++)
    if (strcmp(arguments[1], programs[i].name) == 0) {
      programs[i].run();
      return 0;
    }
  return 98;
}
