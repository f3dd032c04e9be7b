// What processes see of full, slow and failing disks, and of slow threads: `syscall-faults SCENARIO`. Each scenario runs
// on the controller and starts its steps on n1. The steps of `fullDisk` also run on the real kernel.

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { PAGE = 4096 };
static char *self;
static const char *argument;

static void command(const char *text) {
  char path[128];
  snprintf(path, sizeof path, "/sim/%s", text);
  if (close(open(path, O_RDONLY)) != 0) exit(2);
}

static void runStep(const char *name) {
  const pid_t child = fork();
  if (child == 0) _exit(execle(self, self, name, argument, (char *)NULL, (char *[]){"SIM_MACHINE=n1", NULL}));
  waitpid(child, NULL, 0);
}

static void show(const char *what, long result) {
  if (result < 0)
    printf("%s: %s\n", what, strerror(errno));
  else
    printf("%s: %ld\n", what, result);
}

static long nowMs(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

static long writePage(int file, int number, char letter) {
  char page[PAGE];
  return pwrite(file, memset(page, letter, PAGE), PAGE, number * PAGE);
}

/** The file has two pages of `a`, less 96 bytes. */
static void createFile(void) {
  const int file = open("file", O_RDWR | O_CREAT | O_TRUNC, 0600);
  if (writePage(file, 0, 'a') < 0 || writePage(file, 1, 'a') < 0 || ftruncate(file, 2 * PAGE - 96) != 0) exit(2);
  fsync(file);
}

/** `log` is empty, with two preallocated pages. `sparse` has one page of data and a hole. */
static void createFiles(void) {
  const int log = open("log", O_WRONLY | O_CREAT, 0600), sparse = open("sparse", O_WRONLY | O_CREAT, 0600);
  if (fallocate(log, FALLOC_FL_KEEP_SIZE, 0, 2 * PAGE) != 0 || writePage(sparse, 0, 'a') < 0 || ftruncate(sparse, 2 * PAGE) != 0)
    exit(2);
  createFile();
}

/** Prints the first letter of each page. */
static void showFile(void) {
  const int file = open("file", O_RDONLY);
  char letter;
  for (off_t at = 0; pread(file, &letter, 1, at) == 1; at += PAGE) putchar(letter == 0 ? '0' : letter);
  putchar('\n');
}

static void useFullDisk(void) {
  static const char bytes[200];
  const int file = open("file", O_RDWR), appending = open("file", O_WRONLY | O_APPEND);
  show("overwrite", writePage(file, 0, 'b'));
  show("append that fits", write(appending, bytes, 50));
  show("append that fits in part", write(appending, bytes, 200));
  show("append", write(appending, bytes, 1));
  show("fallocate", fallocate(file, 0, 0, 3 * PAGE));
  show("sync", fsync(file));
  const int log = open("log", O_WRONLY);
  show("preallocated", writePage(log, 1, 'b'));
  show("beyond the preallocation", writePage(log, 2, 'b'));
  show("hole", writePage(open("sparse", O_WRONLY), 1, 'b'));
  const int empty = open("empty", O_WRONLY | O_CREAT, 0600);
  show("create", empty < 0 ? -1 : write(empty, bytes, 0));
  show("remove", unlink("file"));
}

static void fullDisk(void) {
  runStep("createFiles");
  command(strcmp(argument, "copy-on-write") == 0 ? "disk-fault n1 full 2" : "disk-fault n1 full 1");
  runStep("useFullDisk");
}

/** Makes `file` end 200 bytes into a sector, and appends records of that size to it and to the preallocated `log`. */
static void appendRecords(void) {
  static const char record[200];
  const int file = open("file", O_WRONLY | O_APPEND), log = open("log", O_WRONLY | O_APPEND);
  if (ftruncate(file, sizeof record) != 0) exit(2);
  for (int i = 0; i < 3; i++) show("file", write(file, record, sizeof record));
  for (int i = 0; i < 3; i++) show("log", write(log, record, sizeof record));
}

/** Each character of the argument is a call: a digit writes `b` to that page, `x` changes one byte, and `s` syncs. */
static void makeCalls(void) {
  const int file = open("file", O_RDWR);
  for (const char *call = strchr(argument, ':') + 1; *call != 0; call++) {
    const long result = *call == 's' ? fsync(file) : *call == 'x' ? pwrite(file, "x", 1, 9) : writePage(file, *call - '0', 'b');
    if (result < 0) printf(errno == EIO ? "EIO " : "other ");
    if (result >= 0 && *call == 's') printf("synced ");
  }
  showFile();
}

/** The argument is `FAULT:CALLS`. Prints the errors and the file as the process sees it, and then as its successor does. */
static void failingDisk(void) {
  char fault[64];
  runStep("createFile");
  snprintf(fault, sizeof fault, "disk-fault n1 %.*s", (int)strcspn(argument, ":"), argument);
  command(fault);
  runStep("makeCalls");
  runStep("showFile");
}

static void *syncFile(void *file) {
  show("same open file, other thread", fsync((int)(long)file));
  return NULL;
}

static void syncThroughSeveralFiles(void) {
  const int first = open("file", O_RDWR), second = open("file", O_RDONLY), copy = dup(second);
  pthread_t thread;
  writePage(first, 0, 'b');
  show("first", fsync(first));
  pthread_create(&thread, NULL, syncFile, (void *)(long)first);
  pthread_join(thread, NULL);
  show("opened later", fsync(open("file", O_RDWR)));
  show("other open file", fsync(second));
  show("its duplicate", fsync(copy));
}

static void useMapping(void) {
  const int file = open("sparse", O_RDWR);
  char *pages = mmap(NULL, 2 * PAGE, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  pages[0] = 'b';
  show("data", msync(pages, PAGE, MS_SYNC));
  show("its descriptor", fsync(file));
  pages[PAGE] = 'b';
  show("hole", msync(pages + PAGE, PAGE, MS_SYNC));
}

/** Overwrites the first page and appends a third in one call, and then prints the file. */
static void submitWrites(void) {
  static char page[PAGE];
  const uint32_t file = (uint32_t)open("file", O_RDWR | O_DSYNC);
  struct iocb blocks[2], *requests[] = {&blocks[0], &blocks[1]};
  struct io_event events[2];
  aio_context_t context = 0;
  for (int i = 0; i < 2; i++)
    blocks[i] = (struct iocb){.aio_lio_opcode = IOCB_CMD_PWRITE, .aio_fildes = file, .aio_nbytes = PAGE,
                              .aio_buf = (uintptr_t)memset(page, 'b', PAGE), .aio_offset = 2 * i * PAGE};
  const long start = nowMs();
  if (syscall(SYS_io_setup, 2, &context) != 0 || syscall(SYS_io_submit, context, 2, requests) != 2 ||
      syscall(SYS_io_getevents, context, 2, 2, events, NULL) != 2 || blocks[0].aio_nbytes + blocks[1].aio_nbytes != 2 * PAGE)
    exit(2);
  for (int i = 0; i < 2; i++) printf("%s, ", events[i].res == PAGE ? "written" : strerror((int)-events[i].res));
  printf(nowMs() - start >= 500 ? "slow " : "fast ");
  showFile();
}

/** The argument is `FAULT:STEP`. */
static void stepWithFault(void) {
  char fault[64];
  runStep("createFiles");
  snprintf(fault, sizeof fault, "disk-fault n1 %.*s", (int)strcspn(argument, ":"), argument);
  command(fault);
  runStep(strchr(argument, ':') + 1);
}

static void timeSync(void) {
  const int file = open("file", O_RDWR | O_CREAT, 0600);
  const long start = nowMs();
  fsync(file);
  printf("%ld\n", nowMs() - start);
}

static void *healSoon(void *unused) {
  usleep(100000);
  command("disk-fault n1 slow 0");
  return unused;
}

static void slowDisk(void) {
  pthread_t healer;
  command("disk-fault n1 slow 1000");
  runStep("timeSync");
  pthread_create(&healer, NULL, healSoon, NULL);
  runStep("timeSync");
  runStep("timeSync");
}

/** Sends every 10 ms for 3 s, and returns the longest time that a round took. */
static void *sendOften(void *socket) {
  long max = 0;
  for (long start = nowMs(), last = start; last < start + 3000; last = nowMs()) {
    if (write((int)(long)socket, "x", 1) != 1) exit(2);
    usleep(10000);
    if (nowMs() - last > max) max = nowMs() - last;
  }
  return (void *)max;
}

/** Prints how many of three threads, each with its own connection, were delayed. */
static void runSenders(void) {
  const struct sockaddr_in address = {AF_INET, htons(7000), {htonl(INADDR_LOOPBACK)}, {0}};
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  pthread_t senders[3];
  int connections[3], delayed = 0;
  if (bind(listener, (const void *)&address, sizeof address) != 0 || listen(listener, 8) != 0) exit(2);
  for (int i = 0; i < 3; i++)
    if (connect(connections[i] = socket(AF_INET, SOCK_STREAM, 0), (const void *)&address, sizeof address) != 0) exit(2);
  for (int i = 0; i < 3; i++) pthread_create(&senders[i], NULL, sendOften, (void *)(long)connections[i]);
  for (int i = 0; i < 3; i++) {
    void *max;
    pthread_join(senders[i], &max);
    delayed += (long)max >= 200;
  }
  printf("%d delayed\n", delayed);
}

static void slowActivity(void) {
  char fault[64];
  snprintf(fault, sizeof fault, "slow n1 %s", argument);
  command(fault);
  runStep("runSenders");
}

static void *tick(void *unused) {
  for (;; usleep(1000)) dprintf(1, "tick\n");
  return unused;
}

/** Appends to a log 50 times, and then renames a file, twice. Another thread ticks meanwhile. */
static void logAndRename(void) {
  pthread_t ticker;
  const int file = open("log", O_WRONLY | O_CREAT | O_APPEND, 0600);
  pthread_create(&ticker, NULL, tick, NULL);
  for (int i = 1; i <= 100; i++) {
    dprintf(1, "write %d\n", i);
    if (write(file, "x", 1) != 1) exit(2);
    if (i % 50 != 0) continue;
    dprintf(1, "rename\n");
    rename("file", "renamed");
  }
}

static void stall(void) {
  char trigger[64];
  runStep("createFile");
  snprintf(trigger, sizeof trigger, "at n1 %s: kill n1", argument);
  command(trigger);
  runStep("logAndRename");
  struct stat log;
  printf("%ld bytes, %s\n", stat("log", &log) == 0 ? (long)log.st_size : -1, access("file", F_OK) == 0 ? "not renamed" : "renamed");
}

#define PROGRAM(name) \
  { #name, name }
int main(int count, char **arguments) {
  static const struct {
    const char *name;
    void (*run)(void);
  } programs[] = {
      PROGRAM(createFile),   PROGRAM(showFile),     PROGRAM(useFullDisk), PROGRAM(fullDisk), PROGRAM(makeCalls),
      PROGRAM(failingDisk),  PROGRAM(timeSync),     PROGRAM(slowDisk),    PROGRAM(runSenders),
      PROGRAM(slowActivity), PROGRAM(logAndRename), PROGRAM(stall),      PROGRAM(createFiles),
      PROGRAM(useMapping),   PROGRAM(submitWrites), PROGRAM(stepWithFault), PROGRAM(syncThroughSeveralFiles),
      PROGRAM(appendRecords),
  };
  self = arguments[0];
  argument = count > 2 ? arguments[2] : "";
  close(open("/sim/machines n1", O_RDONLY)); // only the controller can give commands
  close(open("/sim/disk n1", O_RDONLY));
  for (size_t i = 0; i < sizeof programs / sizeof *programs; i++) {
    if (strcmp(arguments[1], programs[i].name) != 0) continue;
    programs[i].run();
    return 0;
  }
  return 98;
}
