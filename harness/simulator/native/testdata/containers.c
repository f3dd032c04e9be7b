// What the entrypoints and proxies of container images rely on: `containers exec` or `containers resolve NAME…`.

#include <arpa/inet.h>
#include <fcntl.h>
#include <netdb.h>
#include <resolv.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/** Go's runtime may send SIGURG to a thread that is calling `exec`. Here a pipe sends it, when `exec` closes one end. */
static int execWithSignal(char *self) {
  int ends[2];
  if (pipe(ends) != 0) return 1;
  fcntl(ends[0], F_SETOWN, getpid());
  fcntl(ends[0], F_SETSIG, SIGURG);
  fcntl(ends[0], F_SETFL, O_ASYNC);
  fcntl(ends[1], F_SETFD, FD_CLOEXEC);
  return execl(self, self, "mask", (char *)NULL);
}

/** The C library builds the query and validates the reply. */
static void resolve(const char *name, int type) {
  enum { ADDRESS_RECORD_SIZE = 16 };
  unsigned char reply[512];
  res_init();
  _res.nsaddr_list[0].sin_addr.s_addr = inet_addr("127.0.0.11");
  const int size = res_query(name, C_IN, type, reply, sizeof reply);
  printf("%s %s:", name, type == T_A ? "A" : "AAAA");
  if (size < 0) printf(h_errno == HOST_NOT_FOUND ? " no such name" : h_errno == NO_DATA ? " no record" : " no reply");
  for (int left = size < 0 ? 0 : reply[7]; left > 0; left--)
    printf(" %s", inet_ntop(AF_INET, reply + size - (left - 1) * ADDRESS_RECORD_SIZE - 4, (char[16]){0}, 16));
  putchar('\n');
}

int main(int count, char **arguments) {
  sigset_t blocked;
  int status;
  sigprocmask(SIG_BLOCK, NULL, &blocked);
  if (strcmp(arguments[1], "mask") == 0) return printf("blocked %d\n", sigismember(&blocked, SIGURG)) < 0;
  if (open("/sim/machines web-1 web-2", O_RDONLY) >= 0) {
    close(open("/sim/hostname web-1 first web", O_RDONLY));
    close(open("/sim/hostname web-2 second api.internal web", O_RDONLY));
    if (fork() == 0) execve(arguments[0], arguments, (char *[]){"SIM_MACHINE=web-1", NULL});
    wait(&status);
    return status != 0;
  }
  if (strcmp(arguments[1], "exec") == 0) return execWithSignal(arguments[0]);
  for (int i = 2; i < count; i++) resolve(arguments[i], T_A);
  resolve(arguments[2], T_AAAA);
  return 0;
}
