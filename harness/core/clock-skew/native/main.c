// faultline-clock skews the wall clock of processes, whatever they are linked with. Linux on x86-64 or arm64.

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#include "server.h"
#include "syscalls.h"
#include "tracer.h"
#include "vdso.h"

static const char usage[] =
    "usage: faultline-clock check                     test whether clocks can be skewed here\n"
    "       faultline-clock serve ADDRESS             run the tracer until standard input closes\n"
    "       faultline-clock daemon ADDRESS            run the tracer in the background\n"
    "       faultline-clock send ADDRESS COMMAND      send the tracer a command (see server.h)\n"
    "       faultline-clock run ADDRESS FD PROGRAM... exec a program under the tracer; errors go to FD\n";

static const int64_t checkOffset = INT64_C(3600) * NS_PER_SECOND;
static int errorFile = STDERR_FILENO, failureStatus = 1;

static _Noreturn void fail(const char *action, const char *reason) {
  dprintf(errorFile, "%s%s%s\n", action, *action == '\0' ? "" : ": ", reason);
  _exit(failureStatus);
}

static void require(const char *problem) {
  if (problem != NULL) fail("", problem);
}

static int connectOrFail(const char *address) {
  int connection = connectTo(address);
  if (connection < 0) fail("the clock tracer is not running", strerror(errno));
  return connection;
}

static int runTracer(const char *address, bool isDaemon) {
  require(preparePatch());
  // Each traced process takes one file descriptor.
  struct rlimit files;
  if (getrlimit(RLIMIT_NOFILE, &files) == 0) setrlimit(RLIMIT_NOFILE, &(struct rlimit){files.rlim_max, files.rlim_max});
  int listener = listenAt(address);
  if (listener < 0) fail(address, strerror(errno));
  // Unlike daemon(3), this stays in its session, which is how a container tells it from the node's processes.
  pid_t child = isDaemon ? fork() : 0;
  if (child < 0) fail("fork", strerror(errno));
  if (child > 0) return 0;
  // Launchers identify the tracer as the last process that called listen.
  listen(listener, SOMAXCONN);
  // Closing the output tells the parent that the socket is ready.
  int null = open("/dev/null", O_WRONLY);
  dup2(null, STDOUT_FILENO);
  dup2(null, STDERR_FILENO);
  serve(listener, !isDaemon);
  return 0;
}

static int runCommand(const char *address, const char *command) {
  char reply[MAX_MESSAGE_BYTES];
  if (!sendCommand(connectOrFail(address), command, reply)) fail("", reply);
  puts(reply);
  return 0;
}

static _Noreturn void execTraced(char **argv) {
  if (!installSyscallFilter()) fail("seccomp filters are not available", strerror(errno));
  execvp(argv[0], argv);
  // On standard error, the message ends up in a log, where it needs the name.
  fail(errorFile == STDERR_FILENO ? argv[0] : "", errno == ENOENT ? "command not found, or its interpreter is missing" : strerror(errno));
}

static _Noreturn void launch(const char *address, char **argv) {
  // As in a shell, this status tells a failed start from a crash.
  failureStatus = 127;
  if (errorFile > STDERR_FILENO) fcntl(errorFile, F_SETFD, FD_CLOEXEC);
  int connection = connectOrFail(address);
  // Yama lets only ancestors trace a process, unless it names its tracer. Without Yama the call fails harmlessly.
  struct ucred tracer;
  socklen_t size = sizeof tracer;
  if (getsockopt(connection, SOL_SOCKET, SO_PEERCRED, &tracer, &size) == 0) prctl(PR_SET_PTRACER, (long)tracer.pid, 0L, 0L, 0L);
  char reply[MAX_MESSAGE_BYTES];
  if (!sendCommand(connection, "follow", reply)) fail("", reply);
  execTraced(argv);
}

static bool isAheadByCheckOffset(int64_t seconds) {
  return llabs(seconds * NS_PER_SECOND - trueTime() - checkOffset) < checkOffset / 2;
}

// The child of `check`, which reads its clock as any program would.
static int reportOwnClock(void) {
  struct timespec precise;
  struct timeval coarse;
  bool isSkewedEverywhere = clock_gettime(CLOCK_REALTIME, &precise) == 0 && isAheadByCheckOffset(precise.tv_sec) &&
                            gettimeofday(&coarse, NULL) == 0 && isAheadByCheckOffset(coarse.tv_sec) &&
                            isAheadByCheckOffset(time(NULL));
  if (!isSkewedEverywhere) fail("", "the kernel does not let a tracer patch the vDSO");
  return write(STDOUT_FILENO, "", 1) != 1;
}

static int check(void) {
  require(preparePatch());
  int pair[2];
  char byte = 0;
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair) != 0) fail("socketpair", strerror(errno));
  pid_t child = fork();
  if (child < 0) fail("fork", strerror(errno));
  close(pair[child == 0 ? 0 : 1]);
  if (child == 0) {
    if (read(pair[1], &byte, 1) != 1) _exit(1);
    dup2(pair[1], STDOUT_FILENO);
    execTraced((char *[]){"/proc/self/exe", "report-own-clock", NULL});
  }
  changeSkew(&(Skew){.offset = checkOffset});
  require(followLauncher(child));
  if (write(pair[0], &byte, 1) != 1) fail("write", strerror(errno));
  while (handleStops() || isTracing()) usleep(200);
  return read(pair[0], &byte, 1) != 1;
}

int main(int argc, char **argv) {
  const char *command = argc > 1 ? argv[1] : "";
  if (argc == 2 && strcmp(command, "check") == 0) return check();
  if (argc == 2 && strcmp(command, "report-own-clock") == 0) return reportOwnClock();
  if (argc == 3 && strcmp(command, "serve") == 0) return runTracer(argv[2], false);
  if (argc == 3 && strcmp(command, "daemon") == 0) return runTracer(argv[2], true);
  if (argc == 4 && strcmp(command, "send") == 0) return runCommand(argv[2], argv[3]);
  if (argc >= 5 && strcmp(command, "run") == 0) {
    errorFile = atoi(argv[3]);
    launch(argv[2], argv + 4);
  }
  fputs(usage, stderr);
  return 2;
}
