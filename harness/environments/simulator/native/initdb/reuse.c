#include "initdb/reuse.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/trace.h"
#include "disk/disk.h"
#include "initdb/side-simulation.h"
#include "sandbox/mounts.h"
#include "support/fail.h"
#include "support/file-tree.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { MAX_ORIGINALS = 8, MAX_PATH = 300 }; // each has about 40 MB

typedef struct {
  bool isKept;
  u64 key;
  Outcome outcome;
} Original;

static Original originals[MAX_ORIGINALS];
static unsigned madeCount;
static PER_RUN bool isReusing;

void setInitdbReuse(bool isOn) {
  isReusing = isOn && hasOwnMounts();
}

static int openFilesOf(const Original *original, const Rights *owner) {
  char path[MAX_PATH];
  snprintf(path, sizeof path, "%s/.initdb", diskRoot());
  mkdir(path, 0700);
  snprintf(path, sizeof path, "%s/.initdb/%d", diskRoot(), (int)(original - originals));
  mkdir(path, 0700);
  const int files = openDirectory(AT_FDCWD, path);
  if (files < 0 || fchown(files, owner->user, (gid_t)-1) != 0) failCall(path);
  return files;
}

static bool saveFiles(int directory, int original) {
  return copyDirectory(directory, original);
}

static bool restoreFiles(int directory, int original) {
  return emptyDirectory(directory) && copyDirectory(original, directory);
}

static bool discardFiles(int directory, int other) {
  (void)other;
  return emptyDirectory(directory);
}

/** NULL if `initdb` fails. */
static const Original *ensureOriginal(const Invocation *invocation) {
  char scratch[MAX_PATH];
  for (int i = 0; i < MAX_ORIGINALS; i++)
    if (originals[i].isKept && originals[i].key == invocation->key) return &originals[i];
  Original *original = &originals[madeCount++ % MAX_ORIGINALS];
  CLOSED_AT_END files = openFilesOf(original, &invocation->rights);
  snprintf(scratch, sizeof scratch, "%s/.machines/initdb", diskRoot());
  original->key = invocation->key;
  original->isKept = simulateAside(invocation, scratch, &original->outcome) && emptyDirectory(files) &&
                     inDataDirectory(invocation, saveFiles, files);
  if (!original->isKept) inDataDirectory(invocation, discardFiles, -1);
  return original->isKept ? original : NULL;
}

static bool isWritable(int descriptor) {
  struct pollfd state = {descriptor, POLLOUT, 0};
  return poll(&state, 1, 0) > 0 && state.revents == POLLOUT;
}

static void restUntil(Thread *thread, u64 end) {
  thread->pace = (Pace){.restsUntil = end};
  expectDeadline(thread, end);
}

/** If anything is unusual, the process runs `initdb` itself, and so reports its own errors. */
static void reuseOriginal(Thread *thread) {
  static Invocation invocation;
  CLOSED_AT_END output = borrowDescriptor(thread, STDOUT_FILENO);
  CLOSED_AT_END errors = borrowDescriptor(thread, STDERR_FILENO);
  if (!isWritable(output) || !isWritable(errors) || !readInvocation(thread, &invocation)) return;
  const Original *original = ensureOriginal(&invocation);
  if (original == NULL) return;
  CLOSED_AT_END files = openFilesOf(original, &invocation.rights);
  if (!inDataDirectory(&invocation, restoreFiles, files)) fail("cannot copy the files of initdb to %s", invocation.directory);
  for (int i = 0; i < 2; i++) {
    const char *text = original->outcome.outputs[i];
    if (write(i == 0 ? output : errors, text, strlen(text)) < 0) errno = 0; // initdb ignores that too
  }
  traceProcess(thread->process, "gets a copy of the files of initdb");
  exitAtStart(thread);
  restUntil(thread, now() + original->outcome.duration);
}

void noticeInitdb(Thread *thread) {
  if (!isReusing || isOnController(thread) || !runsInitdb(thread)) return;
  restUntil(thread, now() + MILLISECONDS); // for a process that writes the password to a pipe
  beginCall(thread, reuseOriginal);
}
