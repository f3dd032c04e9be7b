// Answers each line of input with the wall clock in milliseconds, read in every way that Linux offers. For the line "wait" it prints
// how many milliseconds each kind of wait with an absolute deadline 200 ms ahead took. Other threads read the clock all the time.

#define _GNU_SOURCE
#include <pthread.h>
#include <semaphore.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

static long long millis(clockid_t clock) {
  struct timespec now;
  if (clock_gettime(clock, &now) != 0 || now.tv_nsec < 0 || now.tv_nsec > 999999999) abort();
  return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

static void *readForever(void *unused) {
  for (long long last = 0;; usleep(1000)) {
    for (int i = 0; i < 1000; i++) {
      long long now = millis(CLOCK_MONOTONIC);
      if (now < last || millis(CLOCK_REALTIME) <= 0 || time(NULL) <= 0) abort();
      last = now;
    }
  }
  return unused;
}

static void printClocks(void) {
  struct timeval library, direct;
  struct timezone zone;
  struct timespec precise;
  time_t seconds;
  gettimeofday(&library, &zone);
  time(&seconds);
  syscall(SYS_gettimeofday, &direct, NULL);
  syscall(SYS_clock_gettime, CLOCK_REALTIME, &precise);
  printf("%lld %lld %lld %lld %lld %lld", millis(CLOCK_REALTIME), millis(CLOCK_REALTIME_COARSE),
         library.tv_sec * 1000LL + library.tv_usec / 1000, seconds * 1000LL, direct.tv_sec * 1000LL,
         precise.tv_sec * 1000LL);
#ifdef SYS_time
  printf(" %lld", syscall(SYS_time, NULL) * 1000LL);
#endif
  putchar('\n');
}

static void printWaits(void) {
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
  sem_t semaphore;
  sem_init(&semaphore, 0, 0);
  pthread_mutex_lock(&mutex);
  int timer = timerfd_create(CLOCK_REALTIME, 0);
  for (int kind = 0; kind < 4; kind++) {
    long long start = millis(CLOCK_MONOTONIC), end = millis(CLOCK_REALTIME) + 200;
    const struct timespec deadline = {end / 1000, end % 1000 * 1000000};
    uint64_t expirations;
    if (kind == 0) pthread_cond_timedwait(&condition, &mutex, &deadline);
    if (kind == 1) sem_timedwait(&semaphore, &deadline);
    if (kind == 2) clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &deadline, NULL);
    if (kind == 3 && (timerfd_settime(timer, TFD_TIMER_ABSTIME, &(struct itimerspec){.it_value = deadline}, NULL) != 0 ||
                      read(timer, &expirations, sizeof expirations) < 0))
      abort();
    printf("%lld%s", millis(CLOCK_MONOTONIC) - start, kind == 3 ? "\n" : " ");
  }
  close(timer);
}

int main(void) {
  pthread_t thread;
  for (int i = 0; i < 2; i++) pthread_create(&thread, NULL, readForever, NULL);
  for (char line[16]; fgets(line, sizeof line, stdin) != NULL; fflush(stdout)) {
    if (strcmp(line, "wait\n") == 0) printWaits();
    else printClocks();
  }
  return 0;
}
