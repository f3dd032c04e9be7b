#include "syscalls/named-pipes.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "blocking/parking.h"
#include "blocking/poll.h"
#include "disk/name-calls.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

#define LOOK_AGAIN (100 * MILLISECONDS)

/** An empty pipe would block a reader only if it has a writer. `tee` finds that out without taking any data. */
static bool hasWriter(int reader) {
  int copy[2];
  if (pipe2(copy, O_CLOEXEC) != 0) failCall("create a pipe");
  const bool isAtEnd = tee(reader, copy[1], 1, SPLICE_F_NONBLOCK) == 0;
  close(copy[0]);
  close(copy[1]);
  return !isAtEnd;
}

/** `written` holds the new descriptor, which a signal therefore does not leak. */
static void returnReader(Thread *thread, int readyCount) {
  (void)readyCount;
  wake(thread, (long)thread->written);
}

static void awaitWriter(Thread *thread) {
  if (hasWriter(thread->watched[0].fd))
    returnReader(thread, 1);
  else
    park(thread, ON_DESCRIPTORS, now() + LOOK_AGAIN, awaitWriter);
}

static void finishOpen(Thread *thread, long result) {
  if (result == -ENXIO) { // there is no reader
    park(thread, ASLEEP, now() + LOOK_AGAIN, wakeToRepeat);
    return;
  }
  CLOSED_AT_END descriptor = borrowDescriptor(thread, (int)result);
  if (descriptor < 0) return;
  fcntl(descriptor, F_SETFL, fcntl(descriptor, F_GETFL) & ~O_NONBLOCK);
  if ((openArguments(thread).flags & O_ACCMODE) != O_RDONLY) return;
  thread->written = (size_t)result;
  thread->whenReady = returnReader;
  watchDescriptor(thread, borrowDescriptor(thread, (int)result), POLLIN);
  awaitWriter(thread);
}

bool openNamedPipe(Thread *thread, const char *path) {
  const OpenArguments call = openArguments(thread);
  char seen[4200], start[32];
  struct stat file;
  if ((call.flags & (O_NONBLOCK | O_RDWR | O_PATH)) != 0) return false;
  snprintf(start, sizeof start, path[0] == '/' ? "root" : call.directory == AT_FDCWD ? "cwd" : "fd/%d", call.directory);
  snprintf(seen, sizeof seen, "/proc/%d/%s/%s", thread->tid, start, path);
  if (stat(seen, &file) != 0 || !S_ISFIFO(file.st_mode)) return false;
  changeCall(thread, SYS_openat, (Arguments){{(u64)call.directory, call.path, call.flags | O_NONBLOCK}}, finishOpen);
  return true;
}
