#include "disk/written-bytes.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "cluster/trace.h"
#include "disk/paths.h"
#include "support/fail.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "tracing/tracee.h"

typedef struct {
  const Machine *machine;
  char *path;
} RememberedFile;

static PER_RUN RememberedFile *rememberedFiles;
static PER_RUN int rememberedFileCount;
static char bytes[1 << 16];

void traceBuffers(const Thread *thread, const Buffers *buffers, bool isLog) {
  if (isOnController(thread)) return;
  u64 hash = 0;
  size_t done = 0;
  for (struct iovec part; (part = partAfter(thread, buffers, done)).iov_len > 0;) {
    const size_t size = part.iov_len < sizeof bytes ? part.iov_len : sizeof bytes;
    if (!readMemory(thread, (u64)part.iov_base, bytes, size)) break;
    hash = combineHashes(hash, hashOf(bytes, size));
    done += size;
  }
  traceContent(thread->process->machine->name, isLog ? "logs" : "writes", done, hash);
  const size_t shown = done < sizeof bytes ? done : sizeof bytes;
  if (isLog && copyFromBuffers(thread, buffers, bytes, shown)) traceText(bytes, shown);
}

void traceWrite(const Thread *thread) {
  ARGUMENTS(thread, descriptor, data, count);
  const long call = callNumber(thread);
  const bool isVector = call == SYS_writev || call == SYS_pwritev || call == SYS_pwritev2;
  if (thread->written > 0 || (!isVector && call != SYS_write && call != SYS_pwrite64)) return;
  const bool isLog = args.descriptor == STDOUT_FILENO || args.descriptor == STDERR_FILENO;
  traceBuffers(thread, &(Buffers){.isVector = isVector, .data = args.data, .count = args.count}, isLog);
}

void traceFileAtEnd(const Thread *thread, int borrowed) {
  char path[PATH_SIZE];
  if (isOnController(thread) || !findDiskPath(thread, borrowed, path)) return;
  for (int i = 0; i < rememberedFileCount; i++)
    if (strcmp(rememberedFiles[i].path, path) == 0) return;
  rememberedFiles = grow(rememberedFiles, rememberedFileCount, sizeof *rememberedFiles);
  rememberedFiles[rememberedFileCount++] = (RememberedFile){thread->process->machine, strdup(path)};
}

/** Leaves out blocks of zeros, which may or may not be holes. */
static u64 hashOfFile(int file) {
  static const char zeros[4096];
  u64 hash = 0;
  for (off_t at = 0; (at = lseek(file, at, SEEK_DATA)) >= 0; at += (off_t)sizeof zeros) {
    const ssize_t size = pread(file, bytes, sizeof zeros, at);
    if (size <= 0) break;
    if (memcmp(bytes, zeros, (size_t)size) != 0) hash = combineHashes(hash ^ (u64)at, hashOf(bytes, (size_t)size));
  }
  return hash;
}

void traceRememberedFiles(void) {
  for (const RememberedFile *each = rememberedFiles; each < rememberedFiles + rememberedFileCount; each++) {
    struct stat status;
    CLOSED_AT_END file = open(each->path, O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC);
    if (fstat(file, &status) == 0 && S_ISREG(status.st_mode))
      traceContent(each->machine->name, "leaves a file with", (size_t)status.st_size, hashOfFile(file));
  }
}
