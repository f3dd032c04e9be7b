#include "tracing/unsupported.h"

#include <errno.h>
#include <string.h>

#include "support/fail.h"
#include "support/per-run.h"
#include "support/text.h"
#include "tracing/tracee.h"

static PER_RUN char **entries; // JSON objects
static PER_RUN int entryCount;

static const char *errorName(int error) {
  switch (error) {
    case 0: return "ignored";
    case ENOSYS: return "ENOSYS";
    case EPERM: return "EPERM";
    case EAFNOSUPPORT: return "EAFNOSUPPORT";
    case ENOPROTOOPT: return "ENOPROTOOPT";
    default: return "EINVAL";
  }
}

void noteUnsupported(const Thread *thread, const char *what, int error) {
  const Machine *machine = thread->process->machine;
  char buffer[1024];
  Text entry = {buffer, sizeof buffer, 0};
  if (isControllerMachine(machine)) return;
  appendText(&entry, "{\"node\":");
  appendQuoted(&entry, machine->name);
  appendText(&entry, ",\"program\":");
  appendQuoted(&entry, programName(thread));
  appendText(&entry, ",\"call\":\"%s\",\"error\":\"%s\"}", what, errorName(error));
  for (int i = 0; i < entryCount; i++)
    if (strcmp(entries[i], buffer) == 0) return;
  entries = grow(entries, entryCount, sizeof *entries);
  entries[entryCount++] = strdup(buffer);
}

void refuseUnsupported(Thread *thread, const char *what, int error) {
  answerCall(thread, -error);
  noteUnsupported(thread, what, error);
}

void writeUnsupported(FILE *file) {
  fputc('[', file);
  for (int i = 0; i < entryCount; i++) fprintf(file, "%s%s", i == 0 ? "" : ",", entries[i]);
  fputc(']', file);
}
