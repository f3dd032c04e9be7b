#include "syscalls/named-pipes.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include "blocking/parking.h"
#include "disk/name-calls.h"
#include "support/posix.h"
#include "tracing/tracee.h"

#define LOOK_AGAIN (100 * MILLISECONDS)

/** A reader blocks on read instead, since there is no EOF until a writer has connected. */
static void finishOpen(Thread *thread, long result) {
  if (result == -ENXIO) { // there is no reader
    park(thread, ASLEEP, now() + LOOK_AGAIN, wakeToRepeat);
    return;
  }
  CLOSED_AT_END descriptor = borrowDescriptor(thread, (int)result);
  if (descriptor >= 0) fcntl(descriptor, F_SETFL, fcntl(descriptor, F_GETFL) & ~O_NONBLOCK);
}

bool openNamedPipe(Thread *thread, const char *path) {
  const OpenArguments call = openArguments(thread);
  char seen[4200];
  struct stat file;
  if ((call.flags & (O_NONBLOCK | O_RDWR | O_PATH)) != 0) return false;
  snprintf(seen, sizeof seen, "/proc/%d/%s/%s", thread->tid, path[0] == '/' ? "root" : "cwd", path);
  if (stat(seen, &file) != 0 || !S_ISFIFO(file.st_mode)) return false;
  changeCall(thread, SYS_openat, (Arguments){{(u64)call.directory, call.path, call.flags | O_NONBLOCK}}, finishOpen);
  return true;
}
