// Sends the commands in its arguments while a node runs common code every 10 ms, and rare code every 2 s. Prints the holds, and
// how long the rare code took each time.

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define FUNCTION __attribute__((noinline)) static

static long nowMs(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

FUNCTION void serveRequest(int number) {
  dprintf(2, "request %d served\n", number);
}

FUNCTION void takeSnapshot(int number) {
  dprintf(2, "12:00:%02d taking snapshot #%d, id=0x%xa7\n", number % 60, number, number);
}

static void runNode(void) {
  FILE *report = fdopen(dup(1), "w"); // on stdout, its lines would be rare code themselves
  for (int i = 1; i <= 2000; i++, usleep(10000)) {
    const long start = nowMs();
    serveRequest(i);
    if (i % 200 == 0) takeSnapshot(i);
    if (nowMs() - start > 1) fprintf(report, "%s took %ld\n", i % 200 == 0 ? "snapshot" : "request", nowMs() - start);
  }
}

static void command(const char *text) {
  char path[128], answer[4096];
  snprintf(path, sizeof path, "/sim/%s", text);
  const int file = open(path, O_RDONLY);
  if (file < 0) exit(2);
  dprintf(1, "%.*s", (int)read(file, answer, sizeof answer), answer);
  close(file);
}

int main(int count, char **arguments) {
  if (strcmp(arguments[1], "node") == 0) return runNode(), 0;
  const pid_t child = fork();
  if (child == 0) _exit(execle(arguments[0], arguments[0], "node", (char *)NULL, (char *[]){"SIM_MACHINE=n1", NULL}));
  usleep(500000);
  command(arguments[1]);
  waitpid(child, NULL, 0);
  for (int i = 2; i < count; i++) command(arguments[i]);
}
