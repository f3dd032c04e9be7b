// A durable set of numbers, in one correct and one broken form for each storage pattern.
//
//   stores serve PATTERN right|wrong HOST PORT   answers the lines `add N` and `read`
//   stores crash PATTERN right|wrong             on the controller: cuts the server's power again and again, and prints whether
//                                                an acknowledged number was lost

#include <arpa/inet.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

// A record is a number in 22 columns and a newline, so that records straddle sectors.
enum { RECORD = 23, MAX_RECORDS = 20000, CAPACITY = RECORD * MAX_RECORDS, SECTOR = 512 };

static bool isRight;
static int directory, file;
static char records[CAPACITY + 1], *mapped;
static int count;   // of the records
static int durable; // how many of them `read` returns
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t changed = PTHREAD_COND_INITIALIZER;

static void require(bool condition) {
  if (condition) return;
  perror("panic");
  abort();
}

static char *recordAt(int index) {
  return records + index * RECORD;
}

static void writeRecords(int to, int first, int number, off_t offset) {
  require(pwrite(to, recordAt(first), (size_t)number * RECORD, offset) == number * RECORD);
}

static bool isComplete(const char *record) {
  return memchr(record, 0, RECORD) == NULL && record[RECORD - 1] == '\n';
}

/** Reads the records up to the first damaged one. */
static void load(off_t offset) {
  require(pread(file, records, CAPACITY, offset) >= 0);
  while (count < MAX_RECORDS && isComplete(recordAt(count))) count++;
}

static void recoverLog(void) {
  load(0);
  require(ftruncate(file, count * RECORD) == 0);
}

static void appendLast(void) {
  writeRecords(file, count - 1, 1, (count - 1) * RECORD);
}

/** Wrong: does not sync. */
static void saveAppend(void) {
  appendLast();
  if (isRight) require(fdatasync(file) == 0);
}

/** Wrong: syncs another file. */
static void saveOtherFile(void) {
  appendLast();
  const int other = open("other", O_WRONLY | O_CREAT, 0600);
  require(fsync(isRight ? file : other) == 0);
  close(other);
}

/** Wrong: lacks O_DSYNC. */
static void saveSynchronous(void) {
  const int log = open("data", O_WRONLY | O_APPEND | (isRight ? O_DSYNC : 0));
  require(write(log, recordAt(count - 1), RECORD) == RECORD);
  close(log);
}

/** Wrong: leaves a torn record in the log, and appends after it. */
static void recoverTornTail(void) {
  if (isRight)
    recoverLog();
  else
    load(0);
}

static void saveAtEnd(void) {
  writeRecords(file, count - 1, 1, lseek(file, 0, SEEK_END));
  require(fsync(file) == 0);
}

/** Wrong: counts records as durable that were written while the sync ran. */
static void *syncGroups(void *unused) {
  for (pthread_mutex_lock(&lock);; pthread_cond_broadcast(&changed)) {
    while (durable == count) pthread_cond_wait(&changed, &lock);
    const int covered = count;
    pthread_mutex_unlock(&lock);
    require(fsync(file) == 0);
    pthread_mutex_lock(&lock);
    durable = isRight ? covered : count;
  }
  return unused;
}

static void recoverGroups(void) {
  pthread_t syncer;
  recoverLog();
  pthread_create(&syncer, NULL, syncGroups, NULL);
}

static void saveInGroup(void) {
  const int own = count;
  appendLast();
  pthread_cond_broadcast(&changed);
  while (durable < own) pthread_cond_wait(&changed, &lock);
}

static void replace(bool syncsFile, int syncedAfterwards) {
  const int temporary = open("data.new", O_WRONLY | O_CREAT | O_TRUNC, 0600);
  writeRecords(temporary, 0, count, 0);
  if (syncsFile) require(fsync(temporary) == 0);
  require(close(temporary) == 0 && rename("data.new", "data") == 0);
  require(fsync(syncedAfterwards) == 0);
}

/** Wrong: syncs the replaced file instead of the directory. */
static void saveDirectorySync(void) {
  replace(true, isRight ? directory : file);
}

/** Wrong: renames a file that is not synced. */
static void saveSyncBeforeRename(void) {
  replace(isRight, directory);
}

/** Wrong: truncates and rewrites the only copy. */
static void saveRewrite(void) {
  if (isRight) {
    replace(true, directory);
    return;
  }
  require(ftruncate(file, 0) == 0);
  writeRecords(file, 0, count, 0);
  require(fsync(file) == 0);
}

/** Wrong: does not sync what `sendfile` wrote. */
static void saveSendfile(void) {
  const int source = memfd_create("record", 0);
  writeRecords(source, count - 1, 1, 0);
  lseek(file, (count - 1) * RECORD, SEEK_SET);
  require(sendfile(file, source, NULL, RECORD) == RECORD && close(source) == 0);
  if (isRight) require(fsync(file) == 0);
}

static void recoverMapping(void) {
  recoverLog();
  require(ftruncate(file, CAPACITY) == 0);
  mapped = mmap(NULL, CAPACITY, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
}

/** Wrong: MS_ASYNC. */
static void saveMapping(void) {
  memcpy(mapped + (count - 1) * RECORD, recordAt(count - 1), RECORD);
  require(msync(mapped, (size_t)count * RECORD, isRight ? MS_SYNC : MS_ASYNC) == 0);
}

/** Wrong: syncs only the first page. */
static void saveMappedRange(void) {
  const int offset = (count - 1) * RECORD, page = isRight ? offset / 4096 * 4096 : 0;
  memcpy(mapped + offset, recordAt(count - 1), RECORD);
  require(msync(mapped + page, isRight ? (size_t)(offset + RECORD - page) : 1, MS_SYNC) == 0);
}

/** The first sector has the number of records. A store whose header points to a damaged record is lost. */
static void recoverHeader(void) {
  int committed = 0;
  require(ftruncate(file, SECTOR + CAPACITY) == 0 && pread(file, &committed, sizeof committed, 0) >= 0);
  load(SECTOR);
  count = count < committed ? 0 : committed;
}

/** Wrong: relies on the order of two writes without a sync between them. */
static void saveHeader(void) {
  writeRecords(file, count - 1, 1, SECTOR + (count - 1) * RECORD);
  if (isRight) require(fdatasync(file) == 0);
  require(pwrite(file, &count, sizeof count, 0) == sizeof count);
  require(fdatasync(file) == 0);
}

/** Wrong: expects the header's O_DSYNC write to sync the record too, which holds only within the first page. */
static void saveSynchronousHeader(void) {
  const int synchronous = open("data", O_WRONLY | O_DSYNC);
  writeRecords(isRight ? synchronous : file, count - 1, 1, SECTOR + (count - 1) * RECORD);
  require(pwrite(synchronous, &count, sizeof count, 0) == sizeof count);
  close(synchronous);
}

/** Wrong: expects an O_DSYNC write at the end of the file to sync the record before it. */
static void saveSynchronousTrailer(void) {
  const int synchronous = open("data", O_WRONLY | O_DSYNC);
  writeRecords(isRight ? synchronous : file, count - 1, 1, (count - 1) * RECORD);
  require(pwrite(synchronous, "end", 3, 2 * CAPACITY) == 3);
  close(synchronous);
}

/** Wrong: acknowledges after a failed sync. */
static void saveDespiteSyncError(void) {
  appendLast();
  require(fdatasync(file) == 0 || !isRight);
}

/** Wrong: retries a failed sync without writing the record again. */
static void saveWithRetry(void) {
  appendLast();
  while (fdatasync(file) != 0)
    if (isRight) appendLast();
}

/** Wrong: acknowledges after a failed write. */
static void saveDespiteWriteError(void) {
  require(pwrite(file, recordAt(count - 1), RECORD, (count - 1) * RECORD) == RECORD || !isRight);
  require(fdatasync(file) == 0);
}

/** Wrong: takes a short write for a complete one. */
static void saveDespiteShortWrite(void) {
  const ssize_t size = pwrite(file, recordAt(count - 1), RECORD, (count - 1) * RECORD);
  require((isRight ? size == RECORD : size > 0) && fdatasync(file) == 0);
}

static void *saveRecord(void *index) {
  writeRecords(file, (int)(long)index, 1, (long)index * RECORD);
  require(fdatasync(file) == 0);
  return NULL;
}

/** Wrong: waits only this long for the thread that saves the record. */
static void saveWithTimeout(long timeoutMs) {
  pthread_t writer;
  struct timespec deadline;
  clock_gettime(CLOCK_REALTIME, &deadline);
  const long nanoseconds = deadline.tv_nsec + timeoutMs * 1000000;
  deadline = (struct timespec){deadline.tv_sec + nanoseconds / 1000000000, nanoseconds % 1000000000};
  pthread_create(&writer, NULL, saveRecord, (void *)(long)(count - 1));
  if (pthread_timedjoin_np(writer, NULL, isRight ? NULL : &deadline) != 0) pthread_detach(writer);
}

static void saveWithShortTimeout(void) {
  saveWithTimeout(4); // longer than a sync on a healthy disk
}

static void saveWithLongTimeout(void) {
  saveWithTimeout(45); // longer than a stall before a crash
}

static const struct {
  const char *name;
  void (*recover)(void), (*save)(void);
  const char *fault; // the command that exposes the bug, if power losses alone do not
} patterns[] = {
    {"append", recoverLog, saveAppend},
    {"other-file", recoverLog, saveOtherFile},
    {"dsync", recoverLog, saveSynchronous},
    {"dsync-header", recoverHeader, saveSynchronousHeader},
    {"dsync-trailer", recoverLog, saveSynchronousTrailer},
    {"torn-tail", recoverTornTail, saveAtEnd},
    {"group-commit", recoverGroups, saveInGroup},
    {"directory-sync", recoverLog, saveDirectorySync},
    {"sync-before-rename", recoverLog, saveSyncBeforeRename},
    {"rewrite", recoverLog, saveRewrite},
    {"sendfile", recoverLog, saveSendfile},
    {"mmap", recoverMapping, saveMapping},
    {"mmap-range", recoverMapping, saveMappedRange},
    {"write-order", recoverHeader, saveHeader},
    {"sync-error", recoverLog, saveDespiteSyncError, "disk-fault n1 sync-errors 1000"},
    {"sync-retry", recoverLog, saveWithRetry, "disk-fault n1 sync-errors 8"},
    {"write-error", recoverLog, saveDespiteWriteError, "disk-fault n1 write-errors 1"},
    {"short-write", recoverLog, saveDespiteShortWrite, "at n1 writes 1: disk-fault n1 full 1"},
    {"sync-timeout", recoverLog, saveWithLongTimeout, "disk-fault n1 slow 200"},
    {"early-reply", recoverLog, saveWithShortTimeout, "at n1 disk-calls 5: kill n1"},
};
static void (*save)(void);

static void *serveClient(void *socket) {
  FILE *input = fdopen((int)(long)socket, "r"), *output = fdopen(dup((int)(long)socket), "w");
  for (char line[64]; fgets(line, sizeof line, input) != NULL; fflush(output)) {
    pthread_mutex_lock(&lock);
    if (line[0] == 'a') {
      require(count < MAX_RECORDS);
      const int own = ++count;
      sprintf(recordAt(own - 1), "%22ld\n", atol(line + 4));
      save();
      if (durable < own) durable = own;
    }
    for (int i = 0; line[0] == 'r' && i < durable; i++) fprintf(output, "%ld ", atol(recordAt(i)));
    pthread_mutex_unlock(&lock);
    fputc('\n', output);
  }
  fclose(input);
  fclose(output);
  return NULL;
}

static struct sockaddr_in addressOf(const char *host, const char *port) {
  return (struct sockaddr_in){AF_INET, htons((uint16_t)atoi(port)), {inet_addr(host)}, {0}};
}

static void serve(const char *pattern, struct sockaddr_in address) {
  directory = open(".", O_RDONLY);
  file = open("data", O_RDWR | O_CREAT, 0600);
  pthread_mutex_lock(&lock);
  for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++) {
    if (strcmp(pattern, patterns[i].name) != 0) continue;
    patterns[i].recover();
    save = patterns[i].save;
  }
  require(save != NULL && fsync(file) == 0 && fsync(directory) == 0);
  durable = count;
  pthread_mutex_unlock(&lock);
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  require(bind(listener, (void *)&address, sizeof address) == 0 && listen(listener, 64) == 0);
  for (pthread_t thread;; pthread_detach(thread))
    pthread_create(&thread, NULL, serveClient, (void *)(long)accept(listener, NULL, NULL));
}

// The crash test.

enum { ROUNDS = 25, CLIENTS = 3 };
static bool isAcknowledged[MAX_RECORDS];
static int lastNumber;

static void command(const char *text) {
  char path[128];
  snprintf(path, sizeof path, "/sim/%s", text);
  require(close(open(path, O_RDONLY)) == 0);
}

static int connectToServer(void) {
  const struct sockaddr_in address = addressOf("10.0.0.1", "7000");
  const int connection = socket(AF_INET, SOCK_STREAM, 0);
  while (connect(connection, (const void *)&address, sizeof address) != 0) usleep(5000);
  return connection;
}

static void *addNumbers(void *socket) {
  for (char reply;;) {
    const int number = __sync_add_and_fetch(&lastNumber, 1);
    if (dprintf((int)(long)socket, "add %d\n", number) < 0 || read((int)(long)socket, &reply, 1) != 1) break;
    isAcknowledged[number] = true;
  }
  close((int)(long)socket);
  return NULL;
}

static bool hasLostNumbers(void) {
  bool isPresent[MAX_RECORDS] = {0};
  FILE *input = fdopen(connectToServer(), "r");
  char *line = NULL;
  dprintf(fileno(input), "read\n");
  require(getline(&line, &(size_t){0}, input) > 0);
  for (char *word = strtok(line, " \n"); word != NULL; word = strtok(NULL, " \n"))
    isPresent[atol(word) % MAX_RECORDS] = true;
  free(line);
  fclose(input);
  for (int i = 0; i <= lastNumber; i++)
    if (isAcknowledged[i] && !isPresent[i]) return true;
  return false;
}

static bool losesNumbers(char *self, char *pattern, char *form) {
  static const char *const moments[] = {"replies 9", "writes 12", "syncs 7", "multi-sector-writes 1",
                                        "unsynced-replies 1"};
  static const char *const heals[] = {"disk-fault n1 sync-errors 0", "disk-fault n1 write-errors 0",
                                      "disk-fault n1 full 0", "disk-fault n1 slow 0"};
  const char *fault = NULL;
  for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++)
    if (strcmp(pattern, patterns[i].name) == 0) fault = patterns[i].fault;
  command("machines n1");
  command("disk n1");
  for (int round = 0; round < ROUNDS; round++) {
    pthread_t clients[CLIENTS];
    int connections[CLIENTS];
    char trigger[64];
    const pid_t server = fork();
    if (server == 0)
      execle(self, self, "serve", pattern, form, "10.0.0.1", "7000", (char *)NULL, (char *[]){"SIM_MACHINE=n1", NULL});
    if (hasLostNumbers()) return true;
    for (int i = 0; i < CLIENTS; i++) connections[i] = connectToServer();
    snprintf(trigger, sizeof trigger, "at n1 %s: power n1 off", moments[round % 5]);
    command(fault == NULL ? trigger : fault);
    for (int i = 0; i < CLIENTS; i++) pthread_create(&clients[i], NULL, addNumbers, (void *)(long)connections[i]);
    usleep(60000);
    command("power n1 off");
    command("power n1 on");
    for (size_t i = 0; i < sizeof heals / sizeof *heals; i++) command(heals[i]);
    waitpid(server, NULL, 0);
    for (int i = 0; i < CLIENTS; i++) pthread_join(clients[i], NULL);
  }
  return false;
}

int main(int argumentCount, char **arguments) {
  require(argumentCount >= 4);
  signal(SIGPIPE, SIG_IGN);
  isRight = strcmp(arguments[3], "right") == 0;
  if (strcmp(arguments[1], "serve") == 0) serve(arguments[2], addressOf(arguments[4], arguments[5]));
  puts(losesNumbers(arguments[0], arguments[2], arguments[3]) ? "lost" : "intact");
  return 0;
}
