#include "syscalls/system-files.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <time.h>
#include <unistd.h>

#include "support/per-run.h"
#include "support/posix.h"
#include "support/text.h"
#include "syscalls/file-numbers.h"
#include "syscalls/project-files.h"
#include "syscalls/scheduling-calls.h"
#include "syscalls/socket-tables.h"
#include "tracing/tracee.h"

PER_RUN int cpuCount = 1;

static void writeHosts(Thread *thread, Text *text) {
  const Machine *own = thread->process->machine;
  appendText(text, "127.0.0.1 localhost\n%s", own->extraHosts == NULL ? "" : own->extraHosts);
  if (own->usesDns) {
    appendText(text, "%s %s\n", addressText(own), own->hostname);
    return;
  }
  for (const Machine *machine = machines; machine < machines + machineCount; machine++) {
    if (machine->isNameTaken) continue;
    appendText(text, "%s ", addressText(machine));
    if (strcmp(machine->hostname, machine->name) != 0) appendText(text, "%s ", machine->hostname);
    appendText(text, "%s%s\n", machine->name, machine->aliases == NULL ? "" : machine->aliases);
  }
}

static void writeResolver(Thread *thread, Text *text) {
  if (thread->process->machine->usesDns) appendText(text, "nameserver 127.0.0.11\noptions ndots:0\n");
}

static void writeHostname(Thread *thread, Text *text) {
  appendText(text, "%s\n", thread->process->machine->hostname);
}

static void writeProcessors(Thread *thread, Text *text) {
  (void)thread;
  if (cpuCount > 1)
    appendText(text, "0-%d\n", cpuCount - 1);
  else
    appendText(text, "0\n");
}

static void writeUptime(Thread *thread, Text *text) {
  const double seconds = (double)readClock(thread->process->machine->clock, CLOCK_BOOTTIME) / SECONDS;
  appendText(text, "%.2f %.2f\n", seconds, seconds);
}

static void writeLoad(Thread *thread, Text *text) {
  appendText(text, "0.00 0.00 0.00 1/100 %d\n", thread->process->pid);
}

static void writeStatistics(Thread *thread, Text *text) {
  const MachineClock *clock = thread->process->machine->clock;
  const u64 bootedAt = readClock(clock, CLOCK_REALTIME) - readClock(clock, CLOCK_BOOTTIME);
  appendText(text, "cpu  0 0 0 0 0 0 0 0 0 0\n");
  for (int i = 0; i < cpuCount; i++) appendText(text, "cpu%d 0 0 0 0 0 0 0 0 0 0\n", i);
  appendText(text, "btime %llu\n", (unsigned long long)(bootedAt / SECONDS));
}

static void writeProcessorInfo(Thread *thread, Text *text) {
  (void)thread;
  for (int i = 0; i < cpuCount; i++) {
    appendText(text, "processor\t: %d\nvendor_id\t: Simulated\nmodel name\t: simulated\ncpu MHz\t\t: 1000.000\n", i);
    appendText(text, "physical id\t: 0\nsiblings\t: %d\ncore id\t\t: %d\ncpu cores\t: %d\nflags\t\t: fpu\n\n", cpuCount,
               i, cpuCount);
  }
}

static void writeUuid(Thread *thread, Text *text) {
  const u64 a = drawFrom(entropyOf(thread)), b = drawFrom(entropyOf(thread));
  appendText(text, "%08x-%04x-4%03x-a%03x-%012llx\n", (unsigned)a, (unsigned)(a >> 32) & 0xffff,
             (unsigned)(a >> 48) & 0xfff, (unsigned)b & 0xfff, (unsigned long long)b >> 16);
}

static void writeBootId(Thread *thread, Text *text) {
  const Machine *machine = thread->process->machine;
  appendText(text, "%08x-0000-4000-a000-%012d\n", machine->reboots, machine->number);
}

/** Each has either fixed contents or a function that generates them. */
static const struct {
  const char *path, *text;
  void (*write)(Thread *, Text *);
} files[] = {
    {"/etc/hosts", NULL, writeHosts},
    {"/etc/hostname", NULL, writeHostname},
    {"/proc/sys/kernel/hostname", NULL, writeHostname},
    {"/etc/resolv.conf", NULL, writeResolver},
    {"/sys/devices/system/cpu/online", NULL, writeProcessors},
    {"/sys/devices/system/cpu/possible", NULL, writeProcessors},
    {"/sys/devices/system/cpu/present", NULL, writeProcessors},
    {"/sys/kernel/mm/transparent_hugepage/enabled", "always madvise [never]\n", NULL},
    {"/proc/uptime", NULL, writeUptime},
    {"/proc/loadavg", NULL, writeLoad},
    {"/proc/meminfo",
     "MemTotal:        8000000 kB\nMemFree:         6000000 kB\nMemAvailable:    7000000 kB\n"
     "Buffers:               0 kB\nCached:          1000000 kB\nSwapCached:            0 kB\n"
     "SwapTotal:             0 kB\nSwapFree:              0 kB\nHugePages_Total:       0\n"
     "Hugepagesize:       2048 kB\n",
     NULL},
    {"/proc/stat", NULL, writeStatistics},
    {"/proc/cpuinfo", NULL, writeProcessorInfo},
    {"/proc/sys/kernel/osrelease", "6.1.0\n", NULL},
    {"/proc/version", "Linux version 6.1.0\n", NULL},
    {"/proc/sys/kernel/random/uuid", NULL, writeUuid},
    {"/proc/sys/kernel/random/boot_id", NULL, writeBootId},
    {"/proc/sys/net/core/somaxconn", "4096\n", NULL},
    {"/proc/sys/kernel/pid_max", "32768\n", NULL},
    {"/proc/sys/kernel/threads-max", "62000\n", NULL},
    {"/proc/sys/kernel/ostype", "Linux\n", NULL},
    {"/proc/sys/kernel/version", "#1 SMP\n", NULL},
    {"/proc/sys/kernel/cap_last_cap", "40\n", NULL},
    {"/proc/sys/kernel/ngroups_max", "65536\n", NULL},
    {"/proc/sys/kernel/random/entropy_avail", "256\n", NULL},
    {"/proc/sys/kernel/random/poolsize", "256\n", NULL},
    {"/proc/sys/fs/file-nr", "1024\t0\t1048576\n", NULL},
    {"/proc/sys/fs/aio-nr", "0\n", NULL},
    {"/proc/filesystems", "nodev\tproc\nnodev\ttmpfs\n", NULL},
    {"/proc/mounts", "tmpfs / tmpfs rw 0 0\n", NULL},
    // Monitoring libraries expect these tables, but no particular row.
    {"/proc/diskstats", "", NULL},
    {"/proc/partitions", "major minor  #blocks  name\n\n", NULL},
    {"/proc/swaps", "Filename\tType\tSize\tUsed\tPriority\n", NULL},
};

static char stateLetter(const Process *process, const Process *reader) {
  if (process->isStopped || process->machine->isFrozen) return 'T';
  return process == reader ? 'R' : 'S';
}

static int writeProcessStat(const Process *process, const Process *reader, Text *text) {
  char path[64], real[4096];
  snprintf(path, sizeof path, "/proc/%d/stat", process->pid);
  if (readFile(path, real, sizeof real) < 0) return NO_SUCH_FILE;
  char *end = strrchr(real, ')'); // of the name, which may hold anything
  int parent, group, session;
  if (end == NULL || sscanf(end + 1, " %*c %d %d %d", &parent, &group, &session) != 3) return NO_SUCH_FILE;
  end[1] = 0;
  const u64 started = process->startedAt / CLOCK_TICK;
  appendText(text, "%s %c %d %d %d 0 -1 4194304 0 0 0 0 %llu 0 %llu 0 20 0 %d 0 %llu 200000000 10000 18446744073709551615",
             real, stateLetter(process, reader), parent, group, session, (unsigned long long)(process->cpuTime / CLOCK_TICK),
             (unsigned long long)(process->childrenCpuTime / CLOCK_TICK), process->livingThreads, (unsigned long long)started);
  for (int i = 0; i < 27; i++) appendText(text, " %d", i == 12 ? 17 : 0);
  appendText(text, "\n");
  return text->length;
}

static bool isMeasured(const char *line) {
  static const char *const starts[] = {"Vm",   "Rss",    "Cpus_",          "Mems_",
                                       "Huge", "Specul", "voluntary_ctxt", "nonvoluntary_ctxt"};
  for (size_t i = 0; i < sizeof starts / sizeof *starts; i++)
    if (startsWith(line, starts[i])) return true;
  return false;
}

/** Lists ranges, such as `0-2,5`. */
static void writeAffinity(const Process *process, Text *text) {
  const Thread *first = threadOf(process->pid);
  if (first == NULL) return;
  const u64 cpus = affinityOf(first);
  const char *separator = "";
  appendText(text, "Cpus_allowed:\t%llx\nCpus_allowed_list:\t", (unsigned long long)cpus);
  for (int cpu = 0; cpu < cpuCount; cpu++) {
    if ((cpus >> cpu & 1) == 0) continue;
    const int start = cpu;
    while (cpu + 1 < cpuCount && (cpus >> (cpu + 1) & 1) != 0) cpu++;
    appendText(text, cpu == start ? "%s%d" : "%s%d-%d", separator, start, cpu);
    separator = ",";
  }
  appendText(text, "\n");
}

static int writeProcessStatus(const Process *process, const Process *reader, Text *text) {
  char path[64], real[8192];
  snprintf(path, sizeof path, "/proc/%d/status", process->pid);
  if (readFile(path, real, sizeof real) < 0) return NO_SUCH_FILE;
  for (char *line = strtok(real, "\n"); line != NULL; line = strtok(NULL, "\n")) {
    if (startsWith(line, "State:"))
      appendText(text, "State:\t%c\n", stateLetter(process, reader));
    else if (startsWith(line, "TracerPid:"))
      appendText(text, "TracerPid:\t0\n");
    else if (startsWith(line, "VmRSS:") || startsWith(line, "VmHWM:"))
      appendText(text, "%.6s\t   40000 kB\n", line);
    else if (startsWith(line, "VmSize:") || startsWith(line, "VmPeak:"))
      appendText(text, "%.7s\t  200000 kB\n", line);
    else if (startsWith(line, "Cpus_allowed:"))
      writeAffinity(process, text);
    else if (!isMeasured(line))
      appendText(text, "%s\n", line);
  }
  return text->length;
}

/** Devices and inodes get the numbers that `stat` shows. */
static int writeMappings(const Thread *reader, const Process *process, Text *text) {
  char path[64], line[4608];
  snprintf(path, sizeof path, "/proc/%d/maps", process == reader->process ? reader->tid : process->pid);
  FILE *maps = fopen(path, "re");
  if (maps == NULL) return NO_SUCH_FILE;
  while (fgets(line, sizeof line, maps) != NULL) {
    unsigned major, minor;
    unsigned long inode;
    int deviceAt, nameAt;
    if (sscanf(line, "%*s %*s %*s %n%x:%x %lu%n", &deviceAt, &major, &minor, &inode, &nameAt) != 3 || inode == 0) {
      appendText(text, "%s", line);
      continue;
    }
    const dev_t device = makedev(major, minor);
    const unsigned shownDevice = (unsigned)deviceNumber(reader, device);
    appendText(text, "%.*s00:%02x %-10llu %s", deviceAt, line, shownDevice,
               (unsigned long long)fileNumber(reader, device, inode), line + nameAt + strspn(line + nameAt, " "));
  }
  fclose(maps);
  return text->length;
}

/** Per-process files with fixed contents. NULL hides one, as a kernel without that accounting does. */
static const struct {
  const char *name, *text;
} processFiles[] = {
    {"cgroup", "0::/\n"},
    {"mountinfo", "1 0 0:1 / / rw - tmpfs tmpfs rw\n"},
    {"mounts", "tmpfs / tmpfs rw 0 0\n"},
    {"statm", "50000 10000 1000 1000 0 10000 0\n"},
    {"net/dev", "Inter-|   Receive |  Transmit\n face |bytes packets errs drop fifo frame compressed multicast|"
                "bytes packets errs drop fifo colls carrier compressed\n"},
    {"net/route", "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n"},
    {"net/if_inet6", ""},
    {"io", NULL},
    {"sched", NULL},
    {"schedstat", NULL},
    {"smaps", NULL},
    {"smaps_rollup", NULL},
};

/** Whether the kernel's entry shows only what the process was given, or leads out of /proc. */
static bool isOwnState(const char *name) {
  static const char *const entries[] = {
      "attr", "auxv", "children", "cmdline", "comm", "coredump_filter", "cwd", "environ", "exe", "fd",
      "gid_map", "limits", "map_files", "mem", "ns", "oom_score_adj", "root", "setgroups", "uid_map",
  };
  for (size_t i = 0; i < sizeof entries / sizeof *entries; i++)
    if (isWithin(name, entries[i])) return true;
  return false;
}

/** Whether the file has named counters, which only another kernel changes. The rows of other tables come and go. */
static bool hasFixedRows(const char *path) {
  static const char *const names[] = {"/vmstat", "/pressure/", "/cgroups", "/net/snmp", "/net/netstat", "/net/sockstat"};
  for (size_t i = 0; i < sizeof names / sizeof *names; i++)
    if (strstr(path, names[i]) != NULL) return true;
  return false;
}

/** Padding depends on the width of the numbers, so one separator stands for it. */
static void writeLineWithZeros(const char *line, Text *text) {
  for (const char *at = line + strspn(line, " \t"); *at != '\0'; at += strspn(at, " \t=")) {
    const size_t length = strcspn(at, " \t=");
    if (strspn(at, "0123456789-.") == length)
      appendText(text, "0");
    else
      appendText(text, "%.*s", (int)length, at);
    at += length;
    appendText(text, "%.1s", at);
  }
  appendText(text, "\n");
}

/** Copies a file with fixed rows or a single line of numbers, with a zero for each number. Writes nothing for any other. */
static int writeZeros(const char *path, Text *text) {
  static char real[32768];
  const int length = readFile(path, real, hasFixedRows(path) ? (int)sizeof real : 256);
  if (length < 0) return NO_SUCH_FILE;
  const bool isLineOfNumbers = length > 1 && (int)strspn(real, "0123456789- \t") == length - 1;
  if (!isLineOfNumbers && !hasFixedRows(path)) return 0;
  for (char *line = strtok(real, "\n"); line != NULL; line = strtok(NULL, "\n")) {
    // ICMP has a column for each type of message that the machine has seen.
    if (startsWith(line, "IcmpMsg") || (startsWith(line, "Icmp6") && strstr(line, "Type") != NULL)) continue;
    writeLineWithZeros(line, text);
  }
  return text->length;
}

/** A file that is not listed here may hold measurements of the real machine. It exists, as programs expect, but shows none. */
static int unlistedFile(const Thread *thread, const char *path, Text *text) {
  struct stat status;
  if (stat(path, &status) != 0) return NO_SUCH_FILE;
  if (S_ISDIR(status.st_mode)) return REAL_FILE;
  // The kernel's settings are the writable ones. Stores check them at startup, and they seldom change.
  if (startsWith(path, "/proc/sys/") && (status.st_mode & S_IWUSR) != 0) {
    if (!isOnController(thread)) noteInput(thread, path);
    return REAL_FILE;
  }
  // Reading a file that only root may read, such as /proc/kmsg, can consume it.
  return (status.st_mode & S_IROTH) != 0 ? writeZeros(path, text) : 0;
}

/** `/proc/PID/…` and `/proc/self/…`. `/proc/net` is a link into the latter. */
static int processFile(Thread *thread, const char *path, Text *text) {
  int pid = thread->process->pid, start = 0, inTask = 0;
  if (startsWith(path, "/proc/net/")) start = (int)strlen("/proc/");
  if (start == 0) sscanf(path, "/proc/self/%n", &start);
  if (start == 0) sscanf(path, "/proc/thread-self/%n", &start);
  if (start == 0) sscanf(path, "/proc/%d/%n", &pid, &start);
  if (start == 0) return unlistedFile(thread, path, text);
  sscanf(path + start, "task/%*d/%n", &inTask);
  const char *name = path + start + inTask;
  if (inTask > 0 && strcmp(name, "comm") == 0) return REAL_FILE;
  const Process *process = processOf(pid);
  if (process == NULL || !canSee(thread->process, process)) return NO_SUCH_FILE;
  if (startsWith(name, "net/") && writeSocketTable(thread, name + strlen("net/"), text)) return text->length;
  if (strcmp(name, "stat") == 0) return writeProcessStat(process, thread->process, text);
  if (strcmp(name, "status") == 0) return writeProcessStatus(process, thread->process, text);
  if (strcmp(name, "maps") == 0) return writeMappings(thread, process, text);
  for (size_t i = 0; i < sizeof processFiles / sizeof *processFiles; i++) {
    if (strcmp(name, processFiles[i].name) != 0) continue;
    if (processFiles[i].text == NULL) return NO_SUCH_FILE;
    appendText(text, "%s", processFiles[i].text);
    return text->length;
  }
  char real[4400];
  snprintf(real, sizeof real, "/proc/%d/%s", pid, path + start);
  return isOwnState(name) ? REAL_FILE : unlistedFile(thread, real, text);
}

int systemFile(Thread *thread, const char *path, char *to, int size) {
  Text text = {to, size, 0};
  for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
    if (strcmp(path, files[i].path) != 0) continue;
    if (files[i].text == NULL)
      files[i].write(thread, &text);
    else
      appendText(&text, "%s", files[i].text);
    return text.length;
  }
  if (startsWith(path, "/sys/")) return NO_SUCH_FILE;
  return startsWith(path, "/proc/") ? processFile(thread, path, &text) : REAL_FILE;
}
