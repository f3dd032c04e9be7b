#include "coverage/coverage.h"

#include <stdio.h>
#include <string.h>

#include "coverage/executables.h"
#include "coverage/go-module.h"
#include "coverage/source-files.h"
#include "support/fail.h"

static bool isEnabled;

void enableCoverage(void) {
  isEnabled = true;
}

bool isCoverageEnabled(void) {
  return isEnabled;
}

void countCallOfExecutable(const Thread *thread) {
  for (const LoadedExecutable *loaded = thread->process->executable; loaded != NULL; loaded = loaded->earlier)
    if (!isStarting(loaded)) loaded->executable->calls++;
}

void writeCoverage(const char *summaryPath) {
  char path[4352];
  if (!isEnabled) return;
  snprintf(path, sizeof path, "%s.coverage", summaryPath);
  FILE *output = fopen(path, "we");
  if (output == NULL) failCall(path);
  for (Executable *executable = executables; executable != NULL; executable = executable->next) {
    const FunctionTable *table = &executable->table;
    if (!executable->hasSourceFiles && strcmp(table->source, "symbols") == 0) readSourceFiles(table);
    executable->hasSourceFiles = true;
    fprintf(output, "executable\t%s\t%s\t%llu", executable->name, table->source, (unsigned long long)executable->calls);
    const Bytes module = strcmp(table->source, "go") == 0 ? findGoModule(&table->file) : (Bytes){0};
    if (module.size > 0) fprintf(output, "\t%.*s", (int)module.size, module.start);
    fputc('\n', output);
    for (int i = 0; i < table->count; i++)
      fprintf(output, "%d\t%s\t%s\n", table->functions[i].wasEntered, table->functions[i].file,
              table->functions[i].name);
  }
  if (fclose(output) != 0) failCall(path);
}
