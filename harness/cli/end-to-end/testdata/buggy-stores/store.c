// A store with one request per line: `read KEY`, `write KEY VALUE` and `add KEY VALUE`. The first node keeps the data in a log,
// and the others forward to it. Usage: store BUG HOST:PORT DATA [PRIMARY]. Tests expect the line that names a bug in a comment.
#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LINE = 128, MAX_CLIENTS = 256, TIMEOUT_MS = 100 };

typedef struct Entry {
  char key[32];
  long value;
  struct Entry *next;
} Entry;

static const char *bug, *primary;
static Entry *entries;
static int logFile, wasRestarted;

static int has(const char *name) {
  return strcmp(bug, name) == 0;
}

static struct sockaddr_in address_of(const char *text) {
  char host[32];
  int port;
  sscanf(text, "%31[^:]:%d", host, &port);
  return (struct sockaddr_in){AF_INET, htons(port), {inet_addr(host)}};
}

static Entry *find(const char *key) {
  Entry *entry = entries;
  while (entry != NULL && strcmp(entry->key, key) != 0) entry = entry->next;
  return entry;
}

static void set(const char *key, long value) {
  if (find(key) == NULL) {
    Entry *entry = calloc(1, sizeof *entry);
    snprintf(entry->key, sizeof entry->key, "%s", key);
    entry->next = entries;
    entries = entry;
  }
  find(key)->value = value;
}

/** Returns 0 if the record may not be on disk. */
static int append_record(const char *key, long value) {
  char record[LINE];
  const int size = snprintf(record, sizeof record, "\n%s %ld;", key, value);
  const int written = write(logFile, record, size); // bug: unsynced, ignored-error
  if (written != size) return has("ignored-error");
  return has("unsynced") || fsync(logFile) == 0;
}

static void format_value(const char *key, char *reply) {
  const Entry *entry = find(key);
  if (entry == NULL && !(has("null") && wasRestarted))
    strcpy(reply, "null\n");
  else
    sprintf(reply, "%ld\n", entry->value); // bug: null
}

/** Returns 0 unless the primary has replied. */
static int ask_primary(const char *request, char *reply) {
  const struct sockaddr_in address = address_of(primary);
  const struct timeval timeout = {0, TIMEOUT_MS * 1000};
  const int server = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(server, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
  setsockopt(server, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
  const int isAnswered = connect(server, (const void *)&address, sizeof address) == 0 &&
                         write(server, request, strlen(request)) > 0 && read(server, reply, LINE - 1) > 0;
  close(server);
  return isAnswered;
}

static void forward(const char *request, char *reply) {
  if (ask_primary(request, reply)) return;
  if (has("retry") && ask_primary(request, reply)) return; // bug: retry
  strcpy(reply, "timeout\n");
}

static void serve(int client, const char *request) {
  char name[8] = "", key[32] = "", reply[LINE] = "";
  long value = 0;
  sscanf(request, "%7s %31s %ld", name, key, &value);
  if (primary != NULL) {
    forward(request, reply);
  } else if (strcmp(name, "read") == 0) {
    format_value(key, reply);
  } else {
    if (strcmp(name, "add") == 0 && find(key) != NULL) value += find(key)->value;
    const int isStored = append_record(key, value);
    if (isStored) set(key, value);
    sprintf(reply, isStored ? "%ld\n" : "error\n", value);
  }
  send(client, reply, strlen(reply), 0);
}

static void open_log(const char *data) {
  char path[4096], line[LINE], key[32], end;
  long value;
  snprintf(path, sizeof path, "%s/log", data);
  logFile = open(path, O_RDWR | O_CREAT | O_APPEND, 0644);
  fsync(logFile);
  fsync(open(data, O_RDONLY));
  for (FILE *old = fopen(path, "r"); fgets(line, sizeof line, old) != NULL; wasRestarted = 1)
    if (sscanf(line, "%31s %ld%c", key, &value, &end) == 3 && end == ';') set(key, value);
}

int main(int count, char **arguments) {
  const struct sockaddr_in address = address_of(arguments[2]);
  struct pollfd sockets[MAX_CLIENTS] = {{socket(AF_INET, SOCK_STREAM, 0), POLLIN}};
  bug = arguments[1];
  primary = count > 4 ? arguments[4] : NULL;
  signal(SIGPIPE, SIG_IGN);
  open_log(arguments[3]);
  if (bind(sockets[0].fd, (const void *)&address, sizeof address) != 0 || listen(sockets[0].fd, 64) != 0) return 1;
  for (int open = 1; poll(sockets, open, -1) > 0;) {
    for (int i = open - 1; i > 0; i--) {
      char request[LINE] = "";
      if (sockets[i].revents == 0) continue;
      if (read(sockets[i].fd, request, LINE - 1) > 0) {
        serve(sockets[i].fd, request);
      } else {
        close(sockets[i].fd);
        sockets[i] = sockets[--open];
      }
    }
    if (sockets[0].revents != 0 && open < MAX_CLIENTS) sockets[open++] = (struct pollfd){accept(sockets[0].fd, NULL, NULL), POLLIN};
  }
}
