// A small store of registers and jobs that survives kills, with switches for bugs and for harmless habits.
//
//   server ROLE SWITCHES WITNESS DATA LISTEN [UPSTREAM]
//
// `db` keeps the data, `app` forwards to UPSTREAM, `job` empties UPSTREAM and exits, `worker` calls it now and then, and any other
// role only listens. A bug that fires, or a habit that shows, creates a file with its name in the directory WITNESS.
// Requests are lines: `r KEY`, `w KEY VALUE`, `c KEY VALUE EXPECTED`, `j job ID` to add a job, `d job` to list the jobs that are
// done, `s KEY COUNT` to list a key's values among the first records, `n records` to count them, `x all` to empty the store, and
// `l self` to leave the cluster.

#include <arpa/inet.h>
#include <fcntl.h>
#include <limits.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { MAX_RECORDS = 1 << 14, MAX_SOCKETS = 900, LINE = 1 << 16, JOB_MS = 500, IDLE_MS = 8000 };
enum { SLOW_JOB_MS = 1500, LATE_MS = 60000, BATCH_MS = 300000, QUOTA = 100, REPLAY_MS = 400, REQUEST_MS = 5 };
enum { REPAIR_MS = 900000, WRITES_PER_SECOND = 6, MAX_BURST = 14, SLOW_CALL_MS = 200, MAX_WRONG_REFUSALS = 5 };
enum { FEW_RECORDS = 20, COLD_CALLS = 10 };

/** Large, so that a full disk soon refuses one. */
typedef struct {
  char key[1008];
  long value, dueMs;
} Record;

static Record records[MAX_RECORDS];
static int recordCount, recoveredCount, logFile, requests, upstream = -1;
static const char *role, *switches, *witness, *data, *upstreamAddress;
static bool isRestart, isHung;
static long lastDueMs, lastWriteMs, startMs, startWallMs;

static bool is(const char *name) { return strcmp(role, name) == 0; }

static bool has(const char *name) {
  char entry[64];
  snprintf(entry, sizeof entry, ",%s,", name);
  return strstr(switches, entry) != NULL;
}

static int openIn(const char *directory, const char *name, int flags) {
  char path[4096];
  snprintf(path, sizeof path, "%s/%s", directory, name);
  return open(path, O_RDWR | flags, 0666);
}

/** Creates the file. False if it existed. */
static bool mark(const char *directory, const char *name) {
  const int file = openIn(directory, name, O_CREAT | O_EXCL);
  return file >= 0 && close(file) == 0;
}

/** The witness outlives a run, so a rerun must not notice whether its file exists. */
static bool fires(const char *bug) {
  if (has(bug)) close(openIn(witness, bug, O_CREAT));
  return has(bug);
}

static void exitIf(const char *name, const char *lastWords, int code) {
  if (!fires(name)) return;
  fputs(lastWords, stderr);
  exit(code);
}

static void raiseIf(const char *name, const char *lastWords, int number) {
  if (!fires(name)) return;
  fputs(lastWords, stderr);
  raise(number);
}

static long nowMs(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static int openSocket(const char *address, bool listens) {
  char host[64];
  unsigned short port;
  if (sscanf(address, "%63[^:]:%hu", host, &port) != 2) abort();
  const struct sockaddr_in in = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {inet_addr(host)}};
  const struct sockaddr *to = (const struct sockaddr *)&in;
  const int s = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(s, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  setsockopt(s, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  if (listens ? bind(s, to, sizeof in) == 0 && listen(s, 128) == 0 : connect(s, to, sizeof in) == 0) return s;
  close(s);
  return -1;
}

/** False at the end of the connection, or after a second of silence. */
static bool readLine(int s, char *line) {
  for (int size = 0; size == 0 || line[size - 1] != '\n'; line[size] = 0) {
    if (poll(&(struct pollfd){.fd = s, .events = POLLIN}, 1, 1000) != 1) return false;
    const int count = read(s, line + size, LINE - 1 - size);
    if (count <= 0) return false;
    size += count;
  }
  return true;
}

/** What Node.js prints for an uncaught error. */
#define UNCAUGHT(error) \
  "/srv/app.js:12\n    throw error;\n    ^\n\n" error "\n    at onReply (/srv/app.js:12:5)\n\nNode.js v22.11.0\n"

#define CAUGHT_ASSERTION "AssertionError [ERR_ASSERTION]: the cache is stale\n    at lookUp (/srv/db.js:31:3)\n"
#define CAUGHT_TYPE_ERROR "TypeError: Cannot read properties of undefined (reading 'get')\n    at lookUp (/srv/db.js:35:9)\n"

static void onLostDatabase(void) {
  if (is("worker")) exitIf("idle-worker", UNCAUGHT("Error: read ECONNRESET"), 1);
  if (!is("app")) return;
  exitIf("type-error", UNCAUGHT("TypeError: Cannot read properties of undefined (reading 'rows')"), 1);
  exitIf("uncaught-error", UNCAUGHT("ReplyError: NOSCRIPT No matching script. Please use EVAL."), 1);
  if (upstream < 0) exitIf("exits-without-db", "cannot connect to the database\n", 1);
}

static void forward(const char *request, char *reply) {
  if (upstream < 0) upstream = openSocket(upstreamAddress, false);
  if (upstream >= 0 && dprintf(upstream, "%s", request) > 0 && readLine(upstream, reply)) return;
  onLostDatabase();
  strcpy(reply, upstream < 0 ? "!refused\n" : "!no reply\n");
  close(upstream);
  upstream = -1;
}

/** Reads from the records that this replica has. One that lags applies them slowly.
 *  A frozen one has those from before its restart, and so has one that waits for its repair. */
static void readReplica(const char *request, char *reply) {
  static long frozenAt = -1;
  char key[56], own[128];
  if (sscanf(request + 1, "%55s", key) != 1) abort();
  forward("n records\n", reply);
  if (reply[0] == '!') return;
  const long all = atol(reply), applied = (nowMs(CLOCK_MONOTONIC) - startMs) / REPLAY_MS;
  if (frozenAt < 0) frozenAt = all;
  long count = has("lagging-replica") && applied < all ? applied : all;
  if (isRestart && count > frozenAt && fires("frozen-replica")) count = frozenAt;
  if (count > FEW_RECORDS && fires("stopped-replica")) count = FEW_RECORDS;
  const bool isRepaired = nowMs(CLOCK_MONOTONIC) - startMs >= REPAIR_MS;
  if (isRestart && count > frozenAt && !isRepaired && fires("slow-repair")) count = frozenAt;
  snprintf(own, sizeof own, "s %s %ld\n", key, count);
  forward(own, reply);
}

static void relay(const char *request, char *reply) {
  const bool isBroken = isRestart && has("second-replica");
  if (request[0] == 'l') exitIf("exits-on-removal", "this member was removed\n", 1);
  if (request[0] == 'l') strcpy(reply, "null\n");
  else if (strchr("wcj", request[0]) != NULL && fires("fixed-primary")) strcpy(reply, "!not the primary\n");
  else if (request[0] == 'j' && isBroken && fires("replica-refuses-jobs")) strcpy(reply, "!HTTP 503\n");
  else if (request[0] == 's' && has("second-replica")) readReplica(request, reply);
  else forward(request, reply);
  if (request[0] == 'd' && reply[0] == '[' && isBroken && fires("replica-misses-jobs")) strcpy(reply, "[]\n");
}

static bool clockJumped(void) {
  static long lastOffset;
  const long before = lastOffset;
  lastOffset = nowMs(CLOCK_REALTIME) - nowMs(CLOCK_MONOTONIC);
  return before != 0 && labs(lastOffset - before) > 500;
}

static void misbehave(void) {
  requests++;
  if (has("noisy-logs") && requests % 5 == 0) fprintf(stderr, "warning: no error in request %d\n", requests);
  if (requests < 25 && fires("floods-log")) fputs("ERROR metrics are not configured\n", stderr);
  if (requests == 25 && fires("forbidden-line")) fputs("ERROR checksum mismatch\n", stderr);
  if (requests == 25 && fires("logs-assertion")) fputs(CAUGHT_ASSERTION, stderr);
  if (isRestart && requests % 10 == 1 && fires("logs-type-error")) fputs(CAUGHT_TYPE_ERROR, stderr);
  if (has("cold-start") && requests <= COLD_CALLS) usleep(1000 * SLOW_CALL_MS);
  if (isRestart && fires("stays-slow")) usleep(1000 * SLOW_CALL_MS);
  if (requests == 30 && has("crashes") && mark(data, "crashed")) exitIf("crashes", "panic: the index is damaged\n", 2);
  if (isRestart && (fires("hangs") || (requests > 6 && fires("hangs-later")))) isHung = true;
  if (has("hangs-on-clock") && clockJumped()) isHung = mark(data, "hung") && fires("hangs-on-clock");
}

/** False if the client must be told that the write failed. */
static bool save(const Record *record, bool isJob) {
  if (recordCount == MAX_RECORDS) abort();
  if (pwrite(logFile, record, sizeof *record, recordCount * sizeof *record) == sizeof *record) {
    records[recordCount++] = *record;
    return true;
  }
  raiseIf("segfaults-on-io-error", "", SIGSEGV);
  raiseIf("aborts-on-io-error", "server: log.c:40: save: Assertion `written == size' failed.\n", SIGABRT);
  exitIf("stops-on-io-error", "cannot write the log, so stopping\n", 1);
  return isJob && fires("loses-jobs");
}

static void listDoneJobs(char *reply) {
  const long now = nowMs(CLOCK_REALTIME);
  const bool hasForgotten = nowMs(CLOCK_MONOTONIC) - lastWriteMs > LATE_MS && lastWriteMs != 0 && fires("forgets-old-jobs");
  int size = sprintf(reply, "[0");
  for (int i = 0; i < recordCount && !hasForgotten; i++)
    if (strcmp(records[i].key, "job") == 0 && records[i].dueMs <= now)
      size += sprintf(reply + size, ",%ld", records[i].value);
  strcpy(reply + size, "]\n");
}

static void listValues(const char *key, long count, char *reply) {
  int size = sprintf(reply, "[0");
  for (int i = 0; i < recordCount && i < count; i++)
    if (strcmp(records[i].key, key) == 0) size += sprintf(reply + size, ",%ld", records[i].value);
  strcpy(reply + size, "]\n");
}

/** The second thread gets a request only while the first is busy. */
static bool isOnSecondThread(void) {
  static long busyUntilMs;
  const long now = nowMs(CLOCK_MONOTONIC);
  if (now < busyUntilMs) return true;
  busyUntilMs = now + REQUEST_MS;
  return false;
}

static long dueMsOfJob(void) {
  const long now = nowMs(CLOCK_REALTIME);
  if (fires("slow-batch")) return now + BATCH_MS - (now - startWallMs) % BATCH_MS;
  if (isRestart && fires("dead-thread")) return LONG_MAX;
  if (has("slow-workers") || has("loses-slow-job")) return lastDueMs = (lastDueMs > now ? lastDueMs : now) + SLOW_JOB_MS;
  return has("wall-clock-jobs") ? now + JOB_MS : 0;
}

/** A token bucket, kept as the time at which it is full again. */
static bool exceedsRate(void) {
  static long fullAtMs;
  const long now = nowMs(CLOCK_MONOTONIC), costMs = 1000 / WRITES_PER_SECOND;
  if (fullAtMs < now) fullAtMs = now;
  if (fullAtMs + costMs > now + MAX_BURST * costMs) return true;
  fullAtMs += costMs;
  return false;
}

/** Unlike rand(), it has one sequence with every C library. */
static bool oneIn(unsigned count) {
  static unsigned long long state;
  state = state * 6364136223846793005ULL + 1;
  return (state >> 33) % count == 0;
}

/** The error with which the store answers a write, or NULL. */
static const char *refusal(void) {
  const long now = nowMs(CLOCK_MONOTONIC);
  const bool wasIdle = lastWriteMs != 0 && now - lastWriteMs > LATE_MS;
  if (wasIdle && isRestart && fires("stalls-late")) return "!HTTP 500\n";
  if (wasIdle && fires("fails-after-idling")) return "!HTTP 500\n";
  if (wasIdle && fires("expires-sessions")) return "!HTTP 503: the session has expired\n";
  lastWriteMs = now;
  if (recordCount >= QUOTA && fires("quota")) return "!HTTP 503: the quota is used up\n";
  if (isOnSecondThread() && isRestart && fires("broken-thread")) return "!HTTP 500: the session must be rolled back\n";
  if (exceedsRate() && fires("rate-limit")) return "!HTTP 429: too many requests\n";
  if (has("fails-steadily") && oneIn(3) && fires("fails-steadily")) return "!HTTP 500\n";
  if (has("fills-up") && recordCount > FEW_RECORDS && !oneIn(10) && fires("fills-up")) return "!HTTP 500: cannot compact\n";
  if (has("throttles") && recordCount > FEW_RECORDS && oneIn(2)) return "!HTTP 429: too many requests\n";
  if (isRestart && has("throttles-after-restart") && !oneIn(4) && fires("throttles-after-restart")) return "!HTTP 429: too many requests\n";
  if (has("rare-errors") && oneIn(100)) return "!HTTP 500: try again\n";
  if (has("sheds-load") && oneIn(10)) return "!HTTP 503: too many requests\n";
  return isRestart && oneIn(3) && fires("fails-in-part") ? "!HTTP 500\n" : NULL;
}

/** The index of the key's latest record, or -1. */
static int find(const char *key) {
  int i = recordCount - 1;
  while (i >= 0 && strcmp(records[i].key, key) != 0) i--;
  return i;
}

static void readKey(const char *key, char *reply) {
  const int i = find(key);
  if (i < 0) return;
  if (i < recoveredCount && fires("destroys-values")) strcpy(reply, "!checksum mismatch\n");
  else sprintf(reply, "%ld\n", records[i].value);
}

static void compareAndSet(const Record *record, long expected, char *reply) {
  static int wrongRefusals;
  const int i = find(record->key);
  strcpy(reply, "false\n");
  if (i < 0 || records[i].value != expected) return;
  if (isRestart && wrongRefusals++ < MAX_WRONG_REFUSALS && fires("refuses-cas")) return;
  strcpy(reply, save(record, false) ? "true\n" : "!the write failed\n");
}

static void apply(const char *request, char *reply) {
  const bool isJob = request[0] == 'j';
  const char *error = isJob || request[0] == 'w' ? refusal() : NULL;
  if (error != NULL) return (void)strcpy(reply, error);
  Record record = {.dueMs = isJob ? dueMsOfJob() : 0};
  long expected = 0;
  strcpy(reply, "null\n");
  if (sscanf(request + 1, "%55s %ld %ld", record.key, &record.value, &expected) < 1) abort();
  if (request[0] == 'x' && ftruncate(logFile, recordCount = 0) != 0) abort();
  if (request[0] == 'r') readKey(record.key, reply);
  if (request[0] == 'c') compareAndSet(&record, expected, reply);
  if (request[0] == 'd') listDoneJobs(reply);
  if (request[0] == 's') listValues(record.key, record.value, reply);
  if (request[0] == 'n') sprintf(reply, "%d\n", recordCount);
  if (isJob && isRestart && fires("refuses-jobs")) strcpy(reply, "!HTTP 503\n");
  else if ((isJob || request[0] == 'w') && !save(&record, isJob)) strcpy(reply, "!the write failed\n");
}

/** False if the connection has ended. */
static bool answer(int client) {
  char request[LINE], reply[LINE];
  if (!readLine(client, request)) return false;
  if (is("db") && !isHung) misbehave();
  if (isHung) return true;
  (is("db") ? apply : relay)(request, reply);
  return dprintf(client, "%s", reply) > 0;
}

/** Returns how long to wait for clients. A worker notices that it has lost its connection only when it next uses it. */
static int work(void) {
  static long dueMs;
  if (!is("worker")) return -1;
  if (nowMs(CLOCK_MONOTONIC) >= dueMs) {
    char reply[LINE];
    forward("r idle\n", reply);
    dueMs = nowMs(CLOCK_MONOTONIC) + IDLE_MS;
  }
  return IDLE_MS / 8;
}

static void serve(int listener) {
  static struct pollfd sockets[MAX_SOCKETS];
  int count = 0;
  sockets[count++] = (struct pollfd){.fd = listener, .events = POLLIN};
  for (;;) {
    if (poll(sockets, count, work()) <= 0) continue;
    for (int i = count - 1; i > 0; i--) {
      if (sockets[i].revents == 0 || answer(sockets[i].fd)) continue;
      close(sockets[i].fd);
      sockets[i] = sockets[--count];
    }
    const int client = sockets[0].revents != 0 && count < MAX_SOCKETS ? accept(listener, NULL, NULL) : -1;
    if (client >= 0) sockets[count++] = (struct pollfd){.fd = client, .events = POLLIN};
  }
}

static void recover(void) {
  logFile = openIn(data, "log", O_CREAT);
  recordCount = pread(logFile, records, sizeof records, 0) / sizeof *records;
  if (recordCount >= 10 && fires("loses-data") && ftruncate(logFile, recordCount = 0) != 0) abort();
  recoveredCount = recordCount;
  isHung = openIn(data, "hung", 0) >= 0;
  for (int i = 0; i < recordCount; i++) {
    if (records[i].dueMs > lastDueMs && records[i].dueMs < LONG_MAX) lastDueMs = records[i].dueMs;
    if (records[i].dueMs > nowMs(CLOCK_REALTIME) && i % 2 == 0 && fires("loses-slow-job")) records[i].dueMs = LONG_MAX;
  }
}

int main(int argc, char **argv) {
  if (argc < 6) return 64;
  role = argv[1], switches = argv[2], witness = argv[3], data = argv[4], upstreamAddress = argv[6];
  signal(SIGPIPE, SIG_IGN);
  startMs = nowMs(CLOCK_MONOTONIC), startWallMs = nowMs(CLOCK_REALTIME);
  isRestart = !mark(data, "started");
  if (is("job")) {
    char reply[LINE];
    forward("x all\n", reply);
    return reply[0] == '!';
  }
  if (has("rejoins") && !isRestart) {
    raiseIf("segfaults-on-join", "", SIGSEGV);
    raiseIf("aborts-on-join", "server: join.c:7: join: Assertion `term > 0' failed.\n", SIGABRT);
  }
  // Only the first start of all crashes, so another try would pass.
  if (is("db") && has("crashes-at-start") && mark(witness, "crashes-at-start")) raise(SIGSEGV);
  if (has("slow-start")) usleep(700000);
  while (is("standby") && isRestart && fires("never-returns")) pause();
  if (is("db")) recover();
  const int listener = openSocket(argv[5], true);
  if (listener < 0) return 1;
  serve(listener);
}
