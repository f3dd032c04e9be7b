#include "server.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "tracer.h"

enum { SUCCESS = '+', FAILURE = '-' };

#define NUMBER " %" SCNd64
#define SKEW_FORMAT NUMBER NUMBER NUMBER NUMBER NUMBER NUMBER NUMBER

static int openSocket(const char *address, bool listens) {
  struct sockaddr_un name = {.sun_family = AF_UNIX};
  size_t length = strlen(address);
  if (length >= sizeof name.sun_path) return errno = ENAMETOOLONG, -1;
  memcpy(name.sun_path, address, length);
  if (address[0] == '@') name.sun_path[0] = '\0';
  else if (listens) unlink(address);
  socklen_t size = offsetof(struct sockaddr_un, sun_path) + length;
  int opened = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
  if (opened < 0) return -1;
  if (listens) return bind(opened, (void *)&name, size) == 0 && listen(opened, SOMAXCONN) == 0 ? opened : -1;
  return connect(opened, (void *)&name, size) == 0 ? opened : -1;
}

int listenAt(const char *address) { return openSocket(address, true); }

int connectTo(const char *address) { return openSocket(address, false); }

static const char *parseChange(const char *command, Skew *skew) {
  // Keeps all sums within 64 bits.
  const int64_t max = INT64_C(100) * 365 * 86400 * NS_PER_SECOND;
  int64_t now = trueTime(), delta, period, duration;
  double rate;
  if (sscanf(command, "bump" NUMBER, &delta) == 1) {
    if (delta < -max || delta > max || skew->offset + delta > max) return "a clock can be at most 100 years ahead";
    skew->offset += delta;
    return now + skew->offset < 0 ? "a clock cannot be set to a time before 1970" : NULL;
  }
  if (sscanf(command, "rate %lf", &rate) == 1) {
    if (!(rate >= 1e-6 && rate <= 1000)) return "the rate must be between 0.000001 and 1000";
    setRate(skew, rate, now);
    return NULL;
  }
  if (sscanf(command, "strobe" NUMBER NUMBER NUMBER, &delta, &period, &duration) == 3) {
    if (period <= 0 || period > max || duration < 0 || duration > max || delta < -max || delta > max)
      return "a strobe needs a positive period, and amounts of at most 100 years";
    *skew = (Skew){skew->offset, skew->since, skew->drift, now, now + duration, period, delta};
    return NULL;
  }
  int fields = sscanf(command, "set" SKEW_FORMAT, &skew->offset, &skew->since, &skew->drift, &skew->strobeFrom,
                      &skew->strobeUntil, &skew->strobePeriod, &skew->strobeDelta);
  return fields == 7 && (skew->strobeUntil == 0 || skew->strobePeriod > 0) ? NULL : "unknown command";
}

// Returns NULL on success, and otherwise the reason for the failure.
static const char *execute(const char *command, pid_t caller, char *result, size_t size) {
  int pid;
  if (strcmp(command, "follow") == 0) return followLauncher(caller);
  if (sscanf(command, "attach %d", &pid) == 1) return attachProcess(pid);
  if (strcmp(command, "reset") == 0) return releaseProcesses(), NULL;
  if (strcmp(command, "read") == 0) {
    int64_t offset = 0;
    const char *problem = readOffset(&offset);
    snprintf(result, size, "%" PRId64, offset);
    return problem;
  }
  Skew skew = *currentSkew();
  const char *problem = parseChange(command, &skew);
  if (problem != NULL) return problem;
  changeSkew(&skew);
  snprintf(result, size, SKEW_FORMAT, skew.offset, skew.since, skew.drift, skew.strobeFrom, skew.strobeUntil,
           skew.strobePeriod, skew.strobeDelta);
  return NULL;
}

static void answer(int connection) {
  struct ucred caller;
  socklen_t size = sizeof caller;
  char command[MAX_MESSAGE_BYTES] = "", reply[MAX_MESSAGE_BYTES] = {SUCCESS};
  // Abstract sockets have no permissions.
  if (getsockopt(connection, SOL_SOCKET, SO_PEERCRED, &caller, &size) != 0 || caller.uid != geteuid()) return;
  if (recv(connection, command, sizeof command - 1, MSG_DONTWAIT) <= 0) return;
  const char *problem = execute(command, caller.pid, reply + 1, sizeof reply - 1);
  if (problem != NULL) snprintf(reply, sizeof reply, "%c%s", FAILURE, problem);
  send(connection, reply, strlen(reply), MSG_NOSIGNAL | MSG_DONTWAIT);
}

void serve(int listener, bool watchesInput) {
  enum { SIGNALS, INPUT, LISTENER, FIRST_CLIENT, WATCHED = FIRST_CLIENT + 16 };
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGCHLD);
  sigaddset(&signals, SIGTERM);
  sigprocmask(SIG_BLOCK, &signals, NULL);
  struct pollfd watched[WATCHED];
  for (int i = 0; i < WATCHED; i++) watched[i] = (struct pollfd){.fd = -1, .events = POLLIN};
  watched[SIGNALS].fd = signalfd(-1, &signals, SFD_NONBLOCK | SFD_CLOEXEC);
  if (watchesInput) watched[INPUT].fd = STDIN_FILENO;
  for (;;) {
    // A launcher may be paused between connecting and sending, so no client is waited for.
    int slot = FIRST_CLIENT;
    while (slot < WATCHED && watched[slot].fd >= 0) slot++;
    watched[LISTENER].fd = slot < WATCHED ? listener : -1;
    if (poll(watched, WATCHED, handleStops() ? 0 : -1) <= 0) continue;
    struct signalfd_siginfo received = {0};
    if (watched[SIGNALS].revents && read(watched[SIGNALS].fd, &received, sizeof received) < 0) continue;
    if (received.ssi_signo == SIGTERM || watched[INPUT].revents) break;
    if (watched[LISTENER].revents) watched[slot].fd = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
    for (int i = FIRST_CLIENT; i < WATCHED; i++) {
      if (!watched[i].revents) continue;
      answer(watched[i].fd);
      close(watched[i].fd);
      watched[i].fd = -1;
    }
  }
  releaseProcesses();
}

bool sendCommand(int connection, const char *command, char reply[MAX_MESSAGE_BYTES]) {
  char message[MAX_MESSAGE_BYTES] = "";
  ssize_t size = send(connection, command, strlen(command), MSG_NOSIGNAL);
  if (size > 0) do size = recv(connection, message, sizeof message - 1, 0);
    while (size < 0 && errno == EINTR);
  snprintf(reply, MAX_MESSAGE_BYTES, "%s", size > 0 ? message + 1 : "the clock tracer did not answer");
  return message[0] == SUCCESS;
}
