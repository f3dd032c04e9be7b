#include "control/summary.h"

#include <stdio.h>
#include <string.h>

#include "arch/arch.h"
#include "cluster/trace.h"
#include "coverage/coverage.h"
#include "disk/disk-calls.h"
#include "sandbox/sandbox.h"
#include "scheduler/program-start.h"
#include "scheduler/scheduler.h"
#include "support/fail.h"
#include "support/posix.h"
#include "syscalls/project-files.h"
#include "syscalls/table.h"
#include "tracing/binaries.h"
#include "tracing/unsupported.h"

/** Increase this whenever a change makes a seed produce another run. A replay then says why it differs. */
enum { MODEL_VERSION = 10 };

/** Returns the rest of a line in /proc/cpuinfo. It matters because binaries choose code paths by CPU features. */
static const char *processorLine(char *information, const char *name) {
  char *line = strstr(information, name);
  if (line == NULL || (line = strstr(line, ": ")) == NULL) return "";
  line += 2;
  line[strcspn(line, "\n\"\\")] = 0;
  return line;
}

static void writeDiskCalls(FILE *file) {
  fputs("\"diskCalls\":{", file);
  for (int i = 1; i < machineCount; i++)
    fprintf(file, "%s\"%s\":%llu", i > 1 ? "," : "", machines[i].name, (unsigned long long)diskCallCount(&machines[i]));
  fputs("},", file);
}

void writeSummary(const char *path, const char *seed, int exitCode) {
  static char model[16384], flags[16384];
  readFile("/proc/cpuinfo", model, sizeof model);
  memcpy(flags, model, sizeof flags);
  const char *features = processorLine(flags, "\n" CPU_FEATURES_FIELD);
  FILE *file = fopen(path, "we");
  if (file == NULL) failCall(path);
  fprintf(file, "{\"model\":%d,\"architecture\":\"%s\",", MODEL_VERSION, ARCHITECTURE);
  fprintf(file, "\"seed\":\"%s\",\"exitCode\":%d,\"simulatedMs\":%llu,\"calls\":%llu,\"hash\":\"%016llx\",", seed,
          exitCode, (unsigned long long)(now() / MILLISECONDS), (unsigned long long)callCount,
          (unsigned long long)traceHash());
  fprintf(file, "\"courseHash\":\"%016llx\",", (unsigned long long)courseHash());
  const bool isRepeatable = interruptions == 0 && !wasSignalledFromOutside && hasFixedAddresses;
  fprintf(file, "\"repeatable\":%s,\"interrupted\":%d,\"fixedAddresses\":%s,", isRepeatable ? "true" : "false",
          interruptions, hasFixedAddresses ? "true" : "false");
  fprintf(file, "\"fixedProcessNumbers\":%s,", hasFixedProcessNumbers() ? "true" : "false");
  writeDiskCalls(file);
  if (firstInterrupted != NULL)
    fprintf(file, "\"loopOn\":\"%s\",\"loopAtMs\":%llu,", firstInterrupted->name,
            (unsigned long long)(firstInterruptedAt / MILLISECONDS));
  fprintf(file, "\"signaled\":%s,", wasSignalledFromOutside ? "true" : "false");
  if (wasSignalledFromOutside) fprintf(file, "\"signaledAtNs\":%llu,", (unsigned long long)signalledAt);
  fprintf(file, "\"processor\":\"%s\",\"processorFeatures\":\"%016llx\",\"checkpoints\":",
          processorLine(model, "\n" CPU_MODEL_FIELD), (unsigned long long)hashOf(features, strlen(features)));
  writeCheckpoints(file);
  fputs(",\"unsupportedCalls\":", file);
  writeUnsupported(file);
  fputs(",\"binaries\":", file);
  writeBinaries(file);
  fputs(",\"openedFiles\":", file);
  writeOpenedFiles(file);
  fputs("}\n", file);
  if (fclose(file) != 0) failCall(path);
  writeCoverage(path);
}
