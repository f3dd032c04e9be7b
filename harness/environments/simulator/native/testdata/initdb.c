// Stands in for PostgreSQL's initdb: `initdb [--pwfile=FILE] [OPTION]... DIRECTORY`. Its file has everything that could
// differ between runs. Each execution adds a byte to the file that EXECUTIONS names.
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

int main(int count, char **arguments) {
  char password[64] = "";
  const char *passwordFile = NULL, *directory = NULL;
  unsigned long long random;
  struct timespec time;
  if (write(open(getenv("EXECUTIONS"), O_WRONLY | O_APPEND), "x", 1) != 1) return 2;
  for (int i = 1; i < count; i++) {
    if (strncmp(arguments[i], "--pwfile=", 9) == 0) passwordFile = arguments[i] + 9;
    if (arguments[i][0] != '-') directory = arguments[i];
  }
  if (passwordFile != NULL && read(open(passwordFile, O_RDONLY), password, sizeof password - 1) <= 0) return 2;
  mkdir(directory, 0700);
  if (chdir(directory) != 0 || mkdir("global", 0750) != 0) {
    fputs("the directory is not empty\n", stderr);
    return 1;
  }
  if (strcmp(password, "short") == 0) {
    fputs("the password is too short\n", stderr);
    return 1;
  }
  sleep(2);
  clock_gettime(CLOCK_REALTIME, &time);
  if (getrandom(&random, sizeof random, 0) < 0) return 2;
  dprintf(open("global/control", O_WRONLY | O_CREAT, 0640), "password=%s %llx %d %ld.%ld", password, random, getpid(),
          time.tv_sec, time.tv_nsec);
  puts("Success");
  fputs("a warning\n", stderr);
  return 0;
}
