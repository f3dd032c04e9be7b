// A one-node HTTP register for tests of container images: `file-store HOST:PORT [DIRECTORY]`. Each key is a file in DIRECTORY,
// by default $STORE_DATA. It syncs writes unless $STORE_SYNC is "no", and logs how it was started.

#include <arpa/inet.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char *variable(const char *name) {
  return getenv(name) == NULL ? "" : getenv(name);
}

static void fail(const char *what) {
  perror(what);
  exit(1);
}

// GET /KEY reads, and GET /KEY/VALUE writes.
static void answer(int client, int directory) {
  char request[2048] = "", key[256] = "", value[64] = "", stored[64] = "null";
  if (read(client, request, sizeof request - 1) <= 0) return;
  if (sscanf(request, "GET /%255[^/ ]/%63s", key, value) == 2) {
    const int syncs = strcmp(variable("STORE_SYNC"), "no") != 0;
    const int file = openat(directory, ".new", O_WRONLY | O_CREAT | O_TRUNC, 0644);
    if (file < 0 || dprintf(file, "%s", value) < 0 || (syncs && fsync(file) != 0)) fail("write");
    close(file);
    if (renameat(directory, ".new", directory, key) != 0 || (syncs && fsync(directory) != 0)) fail("rename");
  }
  const int file = openat(directory, key, O_RDONLY);
  const ssize_t size = read(file, stored, sizeof stored - 1);
  if (size > 0) stored[size] = 0;
  close(file);
  dprintf(client, "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %zu\r\n\r\n%s", strlen(stored), stored);
}

int main(int argc, char **argv) {
  char cwd[256];
  if (argc < 2 || strchr(argv[1], ':') == NULL || getcwd(cwd, sizeof cwd) == NULL) fail("arguments");
  dprintf(2, "uid=%d cwd=%s release=%s note=%s sh=%d\n", getuid(), cwd, variable("store.release"), variable("NOTE"),
          access("/bin/sh", F_OK) == 0);
  const int directory = open(argc > 2 ? argv[2] : variable("STORE_DATA"), O_RDONLY | O_DIRECTORY);
  if (directory < 0) fail("data directory");
  const struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(atoi(strchr(argv[1], ':') + 1))};
  const int server = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  if (bind(server, (const struct sockaddr *)&address, sizeof address) != 0 || listen(server, 64) != 0) fail("listen");
  signal(SIGPIPE, SIG_IGN);
  for (;;) {
    const int client = accept(server, NULL, NULL);
    if (client < 0) continue;
    answer(client, directory);
    close(client);
  }
}
