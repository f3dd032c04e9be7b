#include "sandbox/cpu-affinity.h"

#include <dirent.h>
#include <fcntl.h>
#include <sched.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>

#include "support/fail.h"
#include "support/posix.h"

static int simulationsOn[CPU_SETSIZE];

static bool isSimulation(int pid) {
  char path[64], name[64], own[64];
  snprintf(path, sizeof path, "/proc/%d/comm", pid);
  return readFile("/proc/self/comm", own, sizeof own) > 0 && readFile(path, name, sizeof name) > 0 &&
         strcmp(name, own) == 0;
}

static void countSimulations(void) {
  DIR *processes = opendir("/proc");
  if (processes == NULL) return;
  for (const struct dirent *entry; (entry = readdir(processes)) != NULL;) {
    const int pid = atoi(entry->d_name);
    cpu_set_t cores;
    if (pid <= 0 || !isSimulation(pid) || sched_getaffinity(pid, sizeof cores, &cores) != 0) continue;
    for (int core = 0; CPU_COUNT(&cores) == 1 && core < CPU_SETSIZE; core++)
      simulationsOn[core] += CPU_ISSET((size_t)core, &cores) != 0;
  }
  closedir(processes);
}

void useFreeCore(void) {
  cpu_set_t allowed, one;
  if (sched_getaffinity(0, sizeof allowed, &allowed) != 0) failCall("sched_getaffinity");
  // Simulators that start together would otherwise all choose the same core.
  CLOSED_AT_END lock = open("/proc/self/exe", O_RDONLY | O_CLOEXEC);
  flock(lock, LOCK_EX);
  countSimulations();
  int best = sched_getcpu();
  for (int core = 0; core < CPU_SETSIZE; core++)
    if (CPU_ISSET((size_t)core, &allowed) && simulationsOn[core] < simulationsOn[best]) best = core;
  CPU_ZERO(&one);
  CPU_SET((size_t)best, &one);
  if (sched_setaffinity(0, sizeof one, &one) != 0) failCall("sched_setaffinity");
}
