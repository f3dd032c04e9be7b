// tiny.c
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

static void save(int data, const char *key, int value) {
  int file = openat(data, key, O_WRONLY | O_CREAT, 0644);
  write(file, &value, sizeof value);
  close(file);
}

static int load(int data, const char *key) {
  int value = 0, file = openat(data, key, O_RDONLY);
  read(file, &value, sizeof value);
  close(file);
  return value;
}

// The request "k1 5" writes 5 to k1, and "k1" reads it. 0 stands for no value.
static void serve(int client, int data) {
  char request[64] = "", key[64] = "";
  int value;
  read(client, request, sizeof request - 1);
  if (sscanf(request, "%s %d", key, &value) == 2) save(data, key, value);
  dprintf(client, "%d", load(data, key));
  close(client);
}

int main(int argc, char **argv) {
  char host[16];
  int port, server = socket(AF_INET, SOCK_STREAM, 0);
  sscanf(argv[1], "%15[^:]:%d", host, &port);
  struct sockaddr_in address = {AF_INET, htons(port), {inet_addr(host)}};
  int data = open(argv[2], O_RDONLY);
  bind(server, (struct sockaddr *)&address, sizeof address);
  listen(server, 16);
  for (;;) serve(accept(server, NULL, NULL), data);
}
