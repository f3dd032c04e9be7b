// Runs unmodified Linux binaries as a simulated cluster, in virtual time, from one seed.
//
// Every thread is traced, and exactly one runs at a time, until it makes a system call that could block, read the clock
// or return random data. The simulator handles those calls. Files and memory are left to the kernel.

#include <errno.h>
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "blocking/allowance.h"
#include "blocking/exits.h"
#include "cluster/trace.h"
#include "control/commands.h"
#include "control/serving.h"
#include "control/summary.h"
#include "coverage/coverage.h"
#include "disk/disk.h"
#include "disk/written-bytes.h"
#include "inspection/inspection.h"
#include "network/tcp.h"
#include "sandbox/cpu-affinity.h"
#include "sandbox/enter-image.h"
#include "sandbox/mounts.h"
#include "sandbox/preflight.h"
#include "sandbox/project-view.h"
#include "sandbox/sandbox.h"
#include "scheduler/program-start.h"
#include "scheduler/scheduler.h"
#include "support/fail.h"
#include "support/output.h"
#include "syscalls/files.h"
#include "syscalls/instructions.h"
#include "syscalls/pids.h"
#include "syscalls/project-files.h"
#include "syscalls/system-files.h"
#include "syscalls/table.h"

static struct {
  const char *seed, *root, *out, *directory, *project, *trace, *summary, *inspect;
  bool hasNamespaces, isCheck, serves;
  char **program;
} options = {.root = "/mnt", .hasNamespaces = true};

static const char usage[] =
    "usage: faultline-simulator (--seed N --out DIR | --serve) [--root DIR] [--directory DIR] [--project DIR] "
    "[--keep PATH]... [--mount SOURCE TARGET]... [--link SOURCE TARGET]... [--trace FILE] [--summary FILE] [--coverage] "
    "[--inspect DIR] [--processors N] [--longest-loop SECONDS] [--tick MS] [--stop-at NS] [--no-namespaces] "
    "-- PROGRAM ARGUMENTS...";

static u64 readNumber(const char *flag, const char *text, u64 least, u64 most) {
  char *end;
  errno = 0;
  const u64 number = strtoull(text, &end, 10);
  if (*text < '0' || *text > '9' || *end != 0 || errno != 0 || number < least || number > most)
    fail("%s %s: expected an integer from %llu to %llu", flag, text, (unsigned long long)least,
         (unsigned long long)most);
  return number;
}

static void readArguments(int count, char **arguments) {
  enum { SEED = 256, ROOT, OUT, DIRECTORY, PROJECT, KEEP, MOUNT, LINK, TRACE, INSPECT, SUMMARY, PROCESSORS, LOOP, TICK, STOP_AT, IN_PLACE, COVERAGE, CHECK, SERVE };
  static const struct option flags[] = {
      {"seed", required_argument, NULL, SEED},
      {"root", required_argument, NULL, ROOT},
      {"out", required_argument, NULL, OUT},
      {"directory", required_argument, NULL, DIRECTORY},
      {"project", required_argument, NULL, PROJECT},
      {"keep", required_argument, NULL, KEEP},
      {"mount", required_argument, NULL, MOUNT},
      {"link", required_argument, NULL, LINK},
      {"trace", required_argument, NULL, TRACE},
      {"inspect", required_argument, NULL, INSPECT},
      {"summary", required_argument, NULL, SUMMARY},
      {"processors", required_argument, NULL, PROCESSORS},
      {"longest-loop", required_argument, NULL, LOOP},
      {"tick", required_argument, NULL, TICK},
      {"stop-at", required_argument, NULL, STOP_AT},
      {"no-namespaces", no_argument, NULL, IN_PLACE},
      {"coverage", no_argument, NULL, COVERAGE},
      {"check", no_argument, NULL, CHECK},
      {"serve", no_argument, NULL, SERVE},
      {NULL, 0, NULL, 0},
  };
  opterr = 0;
  for (int flag; (flag = getopt_long(count, arguments, "+", flags, NULL)) != -1;) {
    switch (flag) {
      case SEED: options.seed = optarg; break;
      case ROOT: options.root = optarg; break;
      case OUT: options.out = optarg; break;
      case DIRECTORY: options.directory = optarg; break;
      case PROJECT: options.project = optarg; break;
      case KEEP: keepPath(optarg); break;
      case MOUNT:
      case LINK:
        if (optind == count) fail("%s", usage);
        addView(optarg, arguments[optind++], flag == MOUNT);
        break;
      case TRACE: options.trace = optarg; break;
      case INSPECT: options.inspect = optarg; break;
      case SUMMARY: options.summary = optarg; break;
      case PROCESSORS: cpuCount = (int)readNumber("--processors", optarg, 1, 64); break;
      case LOOP: maxLoopSeconds = (int)readNumber("--longest-loop", optarg, 1, 3600); break;
      case TICK: tickMilliseconds = (int)readNumber("--tick", optarg, 1, 999); break;
      case STOP_AT: stopAt = readNumber("--stop-at", optarg, 0, UINT64_MAX); break;
      case IN_PLACE: options.hasNamespaces = false; break;
      case SERVE: options.serves = true; break;
      case COVERAGE: enableCoverage(); break;
      case CHECK: options.isCheck = true; break;
      default: fail("%s: unknown, or its value is missing. %s", arguments[optind - 1], usage);
    }
  }
  options.program = arguments + optind;
  if (options.isCheck) return;
  if (options.serves) options.seed = "0"; // each request has its own
  if (options.seed == NULL || (options.out == NULL && !options.serves) || options.program[0] == NULL) fail("%s", usage);
}

/** The simulator holds descriptors for every connection and every modified file. */
static void raiseFileLimit(void) {
  struct rlimit files;
  getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
}

static int simulate(void) {
  char hidden[280], controller[280];
  snprintf(hidden, sizeof hidden, "%s/.machines", options.root);
  snprintf(controller, sizeof controller, "%s/controller", options.root);
  if (mkdir(hidden, 0755) != 0 && errno != EEXIST) failCall(hidden);
  if (options.trace != NULL) openTrace(options.trace);
  if (options.inspect != NULL) openInspection(options.inspect);
  seedRun(readNumber("--seed", options.seed, 0, UINT64_MAX));
  requireTracing();
  tryCounter();
  openClocks(hidden);
  setDiskRoot(options.root);
  raiseFileLimit();
  prepareFiles(hidden, executeCommand);
  setProject(options.project, options.root);
  openOutputs(hidden);
  openNetwork();
  openPids();
  prepareCalls();
  const char *directory = options.directory == NULL ? controller : options.directory;
  Process *first = startFirstProcess(options.program, directory);
  trapOwnCounter();
  if (options.serves) beginServing(options.root, first);
  const int status = runUntilEnd(first);
  for (int i = 0; i < machineCount; i++) killMachine(&machines[i]);
  passOutput();
  traceRememberedFiles();
  closeTrace();
  closeInspection();
  saveUnfinishedRun();
  const int code = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
  if (options.summary != NULL) writeSummary(options.summary, options.seed, code);
  return code;
}

int main(int count, char **arguments) {
  if (count > 1 && strcmp(arguments[1], "--enter") == 0) enterImage(count - 2, arguments + 2);
  readArguments(count, arguments);
  if (options.isCheck) return checkMachine(options.root, options.hasNamespaces);
  // A signal for the parent's process group would arrive twice, directly and from the parent, and cut the run off.
  setpgid(0, 0);
  useFreeCore(); // before the new PID namespace hides other processes
  return options.hasNamespaces ? runInSandbox(options.root, options.out, simulate)
                               : runInPlace(options.root, options.out, simulate);
}
