// Prints what a process in a container can observe, as lines of the form `> OBSERVATION: VALUE`. The first argument names its role.

#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PORT = 8080, WAIT_MS = 1000, MAX_TRIES = 30 };

static const char *yesNo(bool is) {
  return is ? "yes" : "no";
}

static bool exists(const char *path) {
  return access(path, F_OK) == 0;
}

static bool touch(const char *path) {
  return close(open(path, O_WRONLY | O_CREAT, 0666)) == 0;
}

/** Returns the number of addresses, and stores one of them. */
static int resolve(const char *name, struct sockaddr_in *address) {
  struct addrinfo *found, hints = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM};
  if (getaddrinfo(name, "8080", &hints, &found) != 0) return 0;
  if (address != NULL) memcpy(address, found->ai_addr, sizeof *address);
  int count = 0;
  for (; found != NULL; found = found->ai_next) count++;
  return count;
}

static bool isReady(int socket, short event, int waitMs) {
  return poll(&(struct pollfd){socket, event, 0}, 1, waitMs) > 0;
}

/** Returns the socket, or a negative error. */
static int connectTo(const struct sockaddr_in *address) {
  const int client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  int error = connect(client, (const void *)address, sizeof *address) == 0 ? 0 : errno;
  if (error == EINPROGRESS && isReady(client, POLLOUT, WAIT_MS))
    getsockopt(client, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){sizeof error});
  if (error != 0) close(client);
  return error == 0 ? client : -error;
}

static int listenOnPort(void) {
  const int server = socket(AF_INET, SOCK_STREAM, 0);
  const struct sockaddr_in address = {AF_INET, htons(PORT)};
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  if (bind(server, (const void *)&address, sizeof address) != 0 || listen(server, 64) != 0) exit(1);
  return server;
}

static int compareTexts(const void *a, const void *b) {
  return strcmp(*(char *const *)a, *(char *const *)b);
}

static void printVariables(void) {
  static const char *const set[] = {"HOME", "HOSTNAME", "PATH", "FROM_IMAGE", "a.b"};
  char others[1024] = "";
  for (size_t i = 0; i < sizeof set / sizeof *set; i++) {
    printf("> The variable %s: %s\n", set[i], getenv(set[i]));
    unsetenv(set[i]);
  }
  size_t count = 0;
  while (environ[count] != NULL) count++;
  qsort(environ, count, sizeof *environ, compareTexts);
  for (size_t i = 0; i < count; i++) sprintf(others + strlen(others), ", `%.*s`", (int)strcspn(environ[i], "="), environ[i]);
  printf("> Additional variables: %s\n", count == 0 ? "none" : others + 2);
}

static void printFileLine(const char *title, const char *path, const char *start) {
  char line[512], value[512] = "none";
  FILE *file = fopen(path, "r");
  while (file != NULL && fgets(line, sizeof line, file) != NULL)
    if (strncmp(line, start, strlen(start)) == 0) sscanf(line + strlen(start), "%s", value);
  printf("> %s: %s\n", title, value);
}

static bool isListedMount(const char *path) {
  char target[512];
  FILE *file = fopen("/proc/self/mounts", "r");
  while (file != NULL && fscanf(file, "%*s %511s %*[^\n]", target) == 1)
    if (strcmp(target, path) == 0) return true;
  return false;
}

static void printSurroundings(void) {
  char text[256];
  gid_t groups[16];
  struct rlimit limit;
  struct stat file;
  printf("> The first process has PID 1: %s\n> User and groups: %d %d", yesNo(getpid() == 1), getuid(), getgid());
  for (int i = 0, count = getgroups(16, groups); i < count; i++)
    if (groups[i] != getgid()) printf(" %d", groups[i]);
  printf("\n> Working directory: %s\n", getcwd(text, sizeof text));
  gethostname(text, sizeof text);
  printf("> Host name: %s\n> umask: %03o\n", text, umask(0));
  printVariables();
  getrlimit(RLIMIT_NOFILE, &limit);
  printf("> The ulimit `nofile`: %ld %ld\n", (long)limit.rlim_cur, (long)limit.rlim_max);
  getrlimit(RLIMIT_CPU, &limit);
  printf("> The ulimit `cpu` applies: %s\n", yesNo(limit.rlim_cur == 5000));
  printFileLine("Ignored signals", "/proc/self/status", "SigIgn:");
  printFileLine("Blocked signals", "/proc/self/status", "SigBlk:");
  printFileLine("Capabilities", "/proc/self/status", "CapBnd:");
  printFileLine("Name server", "/etc/resolv.conf", "nameserver");
  printFileLine("A mounted file", "/conf/greeting", "greeting");
  printf("> Any user can write to a mounted directory with mode 777: %s\n", yesNo(mkstemp(strcpy(text, "/drop/XXXXXX")) >= 0));
  printf("> `/proc/self/mounts` lists the volumes: %s\n", yesNo(isListedMount("/data")));
  printf("> `/.dockerenv` exists: %s\n", yesNo(exists("/.dockerenv")));
  printf("> Standard input is at its end: %s\n", yesNo(read(STDIN_FILENO, text, 1) == 0));
  printf("> Standard output is a pipe: %s\n", yesNo(fstat(STDOUT_FILENO, &file) == 0 && S_ISFIFO(file.st_mode)));
}

static int starts;
static const char *processName = "The first process";

/** The first stop needs SIGKILL, and the second does not. The third one ends a run of Faultline. */
static void printSignal(int signal) {
  if (starts <= 3) dprintf(STDOUT_FILENO, "> %s of start %d gets the signal: %d\n", processName, starts, signal);
  if (starts >= 3) _exit(0);
}

/** The target of the faults. As under a shell, the server is a child of the first process. */
static int runPeer(void) {
  static const char *const files[] = {"/data/file", "/open/file", "/scratch/file", "/dev/shm/file"};
  const int counter = open("/data/starts", O_WRONLY | O_CREAT | O_APPEND, 0666);
  starts = write(counter, "x", 1) * lseek(counter, 0, SEEK_END);
  if (starts == 1) printSurroundings();
  for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
    if (starts == 2) printf("> %s survives a restart: %s\n", files[i], yesNo(exists(files[i])));
    if (!touch(files[i])) return 1;
  }
  signal(SIGINT, printSignal);
  signal(SIGTERM, printSignal);
  signal(SIGPIPE, SIG_IGN);
  if (fork() != 0)
    for (;;) pause();
  processName = "The child";
  // It never closes a connection.
  for (const int server = listenOnPort();;) send(accept(server, NULL, NULL), "!", 1, 0);
}

static const char *outcomeOf(int client) {
  if (client == -ECONNREFUSED) return "refused";
  // Which of these comes first depends on the ARP cache.
  if (client == -EINPROGRESS || client == -EHOSTUNREACH) return "no answer";
  if (client < 0) return strerror(-client);
  return isReady(client, POLLIN, WAIT_MS) && read(client, &(char){0}, 1) == 1 ? "served" : "accepted";
}

/** A step whose name starts with `running` waits for the peer. */
static void look(const char *step) {
  static struct sockaddr_in peer;
  static int kept = -1;
  const bool isUp = strncmp(step, "running", strlen("running")) == 0;
  const char *outcome = "";
  int count = 0, client = -1;
  for (int tries = isUp ? MAX_TRIES : 1; tries > 0 && strcmp(outcome, "served") != 0; tries--) {
    if (*outcome != 0) usleep(200 * 1000);
    count = resolve("peer", &peer);
    client = connectTo(&peer);
    outcome = outcomeOf(client);
  }
  printf("> The name of a %s service resolves: %s\n", step, yesNo(count > 0));
  printf("> Addresses of a name that a %s service shares with another: %d\n", step, resolve("pool", NULL));
  printf("> A new connection to the address of a %s service: %s\n", step, outcome);
  if (isUp) kept = client;
  else printf("> An open connection to a %s service ends: %s\n", step, yesNo(isReady(kept, POLLIN, WAIT_MS)));
}

/** Looks at the peer on `GET /STEP`. */
static int runObserver(void) {
  printf("> The job has completed before its dependent starts: %s\n", yesNo(exists("/data/done")));
  printf("> The health check has passed before its dependent starts: %s\n", yesNo(exists("/data/healthy")));
  for (const int server = listenOnPort();;) {
    static const char reply[] = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
    char request[2048] = "", step[64];
    const int client = accept(server, NULL, NULL);
    if (read(client, request, sizeof request - 1) > 0 && sscanf(request, "GET /%63[a-z0-9-]", step) == 1) {
      look(step);
      if (strcmp(step, "killed") == 0) printf("> The name of a completed job resolves: %s\n", yesNo(resolve("job", NULL) > 0));
    }
    send(client, reply, strlen(reply), MSG_NOSIGNAL);
    close(client);
  }
}

static int runJob(void) {
  printf("> The name of a service that has not started yet resolves: %s\n", yesNo(resolve("observer", NULL) > 0));
  printf("> Root can write to a read-only bind mount: %s\n", yesNo(touch("/conf/written")));
  return !touch("/data/done");
}

/** Sends `request` to the server in this container, and waits for an answer. */
static bool ask(const char *request) {
  const struct sockaddr_in own = {AF_INET, htons(PORT), {htonl(INADDR_LOOPBACK)}};
  const int client = connectTo(&own);
  return client >= 0 && dprintf(client, "GET /%s ", request) > 0 && isReady(client, POLLIN, -1);
}

int main(int count, char **arguments) {
  const char *role = arguments[1];
  setvbuf(stdout, NULL, _IOLBF, 0);
  if (strcmp(role, "peer") == 0) return runPeer();
  if (strcmp(role, "observer") == 0) return runObserver();
  if (strcmp(role, "job") == 0) return runJob();
  if (strcmp(role, "check") == 0) return !(ask("") && touch("/data/healthy"));
  return !ask(arguments[count - 1]);
}
