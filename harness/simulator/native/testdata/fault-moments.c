// n2 sends a request to n1 after one second, and n1 has greeted it before. The controller catches replies on the link in
// the first argument, and resets the connection as soon as it has one.
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static struct sockaddr_in serverAddress(void) {
  return (struct sockaddr_in){AF_INET, htons(7000), {inet_addr("10.0.0.1")}};
}

static int runServer(void) {
  const struct sockaddr_in address = serverAddress();
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  char byte;
  if (bind(listener, (const void *)&address, sizeof address) != 0 || listen(listener, 1) != 0) return 1;
  const int peer = accept(listener, NULL, NULL);
  if (write(peer, "g", 1) != 1 || read(peer, &byte, 1) != 1) return 1;
  dprintf(1, "served\n");
  return write(peer, "r", 1) != 1;
}

static int runClient(void) {
  const struct sockaddr_in address = serverAddress();
  const int peer = socket(AF_INET, SOCK_STREAM, 0);
  char byte;
  usleep(700000);
  if (connect(peer, (const void *)&address, sizeof address) != 0 || read(peer, &byte, 1) != 1) return 1;
  usleep(300000);
  if (write(peer, "q", 1) != 1) return 1;
  dprintf(1, read(peer, &byte, 1) == 1 ? "answered\n" : "no answer\n");
  return 0;
}

static const char *command(const char *name, const char *argument) {
  static char path[128], answer[256];
  snprintf(path, sizeof path, "/sim/%s %s", name, argument);
  const int file = open(path, O_RDONLY);
  if (file < 0) exit(2);
  answer[read(file, answer, sizeof answer - 1)] = 0;
  close(file);
  return answer;
}

static void start(const char *program, const char *role, char *machine) {
  if (fork() == 0) _exit(execle(program, program, role, (char *)NULL, (char *[]){machine, NULL}));
}

int main(int count, char **arguments) {
  if (strcmp(arguments[1], "server") == 0) return runServer();
  if (strcmp(arguments[1], "client") == 0) return runClient();
  command("machines", "n1 n2");
  command("catch-replies", arguments[1]);
  start(arguments[0], "server", "SIM_MACHINE=n1");
  start(arguments[0], "client", "SIM_MACHINE=n2");
  usleep(200000);
  dprintf(1, "%s", command("timeouts", ""));
  for (int i = 0; i < 250 && *command("caught-reply", "") == 0; i++) usleep(8000);
  command("reset", "n1>n2");
  while (wait(NULL) > 0) continue;
}
