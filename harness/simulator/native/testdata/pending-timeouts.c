// A node sleeps for 700 ms. After 200 ms, the controller asks for the timeouts of the nodes.
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

static const char *command(const char *path) {
  static char answer[256];
  const int file = open(path, O_RDONLY);
  if (file < 0) exit(2);
  answer[read(file, answer, sizeof answer - 1)] = 0;
  close(file);
  return answer;
}

int main(int count, char **arguments) {
  if (count > 1) return usleep(700000);
  command("/sim/machines n1 n2");
  if (fork() == 0) _exit(execle(arguments[0], arguments[0], "node", (char *)NULL, (char *[]){"SIM_MACHINE=n1", NULL}));
  usleep(200000);
  dprintf(1, "%s", command("/sim/timeouts "));
  wait(NULL);
}
