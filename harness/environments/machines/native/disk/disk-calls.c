#include "disk/disk-calls.h"

#include <fcntl.h>
#include <linux/fs.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include "cluster/triggers.h"
#include "disk/disk.h"
#include "tracing/tracee.h"

enum { MAX_PATH = 4096 };

/** The path that a call names, from the root. False: it is not on the machine's disk. */
static bool readPath(const Thread *thread, int folder, u64 address, char to[MAX_PATH]) {
  const Machine *machine = thread->process->machine;
  char link[64], name[MAX_PATH], start[MAX_PATH];
  if (machine->disk == NULL || !readText(thread, address, name, sizeof name)) return false;
  if (name[0] == '/') {
    snprintf(to, MAX_PATH, "%s", name);
    return isOnDisk(machine, to);
  }
  if (folder == AT_FDCWD)
    snprintf(link, sizeof link, "/proc/%d/cwd", thread->tid);
  else
    snprintf(link, sizeof link, "/proc/%d/fd/%d", thread->tid, folder);
  const ssize_t length = readlink(link, start, sizeof start - 1);
  if (length < 0) return false;
  start[length] = 0;
  return snprintf(to, MAX_PATH, "%s/%s", start, name) < MAX_PATH && isOnDisk(machine, to);
}

/** The path of `open`, `unlink` or `rmdir`, or of the form that names a folder first. */
static bool readOnlyPath(const Thread *thread, char to[MAX_PATH]) {
  const Registers *call = &thread->call;
  const bool hasFolder = call->orig_rax == SYS_openat || call->orig_rax == SYS_unlinkat;
  return hasFolder ? readPath(thread, (int)call->rdi, call->rsi, to) : readPath(thread, AT_FDCWD, call->rdi, to);
}

static void finishWrite(Thread *thread, long result) {
  if (result > 0) noticeEvent(thread->process->machine, WRITES);
}

static size_t sizeOfParts(const Thread *thread, u64 address, u64 count) {
  size_t size = 0;
  for (u64 i = 0; i < count; i++) {
    struct iovec part;
    if (readMemory(thread, address + i * sizeof part, &part, sizeof part)) size += part.iov_len;
  }
  return size;
}

static size_t sizeOfWrite(const Thread *thread) {
  const Registers *call = &thread->call;
  const bool isWhole = call->orig_rax == SYS_write || call->orig_rax == SYS_pwrite64;
  return isWhole ? call->rdx : sizeOfParts(thread, call->rsi, call->rdx);
}

/** A write with such a flag is durable when it returns, and with it the length and the name of its file. */
static bool isSynced(int descriptor, u64 flagsOfWrite) {
  return (fcntl(descriptor, F_GETFL) & O_DSYNC) != 0 || (flagsOfWrite & (RWF_DSYNC | RWF_SYNC)) != 0;
}

void beforeWrite(Thread *thread, int descriptor) {
  Machine *machine = thread->process->machine;
  const Registers *call = &thread->call;
  const bool isAtPosition = call->orig_rax == SYS_write || call->orig_rax == SYS_writev;
  if (machine->disk == NULL || !isOwnFile(machine, descriptor)) return;
  off_t offset = isAtPosition ? lseek(descriptor, 0, SEEK_CUR) : (off_t)call->r10;
  struct stat file;
  if ((fcntl(descriptor, F_GETFL) & O_APPEND) != 0 && fstat(descriptor, &file) == 0) offset = file.st_size;
  if (isSynced(descriptor, call->orig_rax == SYS_pwritev2 ? call->r9 : 0))
    noteSync(machine, descriptor);
  else
    keepContent(machine, descriptor, offset, sizeOfWrite(thread));
  if (isAwaited(machine, WRITES)) finishCall(thread, finishWrite);
}

void beforeSubmittedWrite(const Thread *thread, const struct iocb *request) {
  Machine *machine = thread->process->machine;
  const bool hasParts = request->aio_lio_opcode == IOCB_CMD_PWRITEV;
  if (machine->disk == NULL || (!hasParts && request->aio_lio_opcode != IOCB_CMD_PWRITE)) return;
  CLOSED_AT_END descriptor = borrowDescriptor(thread, (int)request->aio_fildes);
  if (!isOwnFile(machine, descriptor)) return;
  const size_t size = hasParts ? sizeOfParts(thread, request->aio_buf, request->aio_nbytes) : request->aio_nbytes;
  if (isSynced(descriptor, (u64)request->aio_rw_flags))
    noteSync(machine, descriptor);
  else
    keepContent(machine, descriptor, (off_t)request->aio_offset, size);
}

void callWriteAt(Thread *thread) {
  if (thread->process->machine->disk == NULL) return;
  CLOSED_AT_END descriptor = borrowDescriptor(thread, (int)thread->call.rdi);
  beforeWrite(thread, descriptor);
}

static void keepFrom(Machine *machine, int descriptor, off_t offset) {
  struct stat file;
  if (descriptor >= 0 && fstat(descriptor, &file) == 0)
    keepContent(machine, descriptor, offset, offset < file.st_size ? (size_t)(file.st_size - offset) : 0);
}

void callTruncate(Thread *thread) {
  Machine *machine = thread->process->machine;
  const Registers *call = &thread->call;
  char path[MAX_PATH];
  int descriptor = -1;
  if (machine->disk == NULL) return;
  if (call->orig_rax == SYS_ftruncate)
    descriptor = borrowDescriptor(thread, (int)call->rdi);
  else if (readPath(thread, AT_FDCWD, call->rdi, path))
    descriptor = open(path, O_RDWR | O_CLOEXEC);
  if (descriptor >= 0) adoptFile(machine, descriptor);
  keepFrom(machine, descriptor, (off_t)call->rsi);
  close(descriptor);
}

void callFallocate(Thread *thread) {
  const Registers *call = &thread->call;
  if (thread->process->machine->disk == NULL) return;
  CLOSED_AT_END descriptor = borrowDescriptor(thread, (int)call->rdi);
  const bool changesBytes = (call->rsi & ~(u64)FALLOC_FL_KEEP_SIZE) != 0;
  keepContent(thread->process->machine, descriptor, (off_t)call->rdx, changesBytes ? call->r10 : 0);
}

void beforeMap(Thread *thread) {
  const Registers *call = &thread->call;
  Machine *machine = thread->process->machine;
  if (machine->disk == NULL || (call->rdx & PROT_WRITE) == 0 || (call->r10 & MAP_ANONYMOUS) != 0) return;
  CLOSED_AT_END descriptor = borrowDescriptor(thread, (int)call->r8);
  noteMapped(machine, descriptor);
}

/** Each call has the new name in another argument. */
static void finishMakeName(Thread *thread, long result) {
  const Registers *call = &thread->call;
  char path[MAX_PATH];
  bool isFound;
  if (result < 0) return;
  switch (call->orig_rax) {
    case SYS_mkdir: isFound = readPath(thread, AT_FDCWD, call->rdi, path); break;
    case SYS_mkdirat: isFound = readPath(thread, (int)call->rdi, call->rsi, path); break;
    case SYS_linkat: isFound = readPath(thread, (int)call->rdx, call->r10, path); break;
    case SYS_symlinkat: isFound = readPath(thread, (int)call->rsi, call->rdx, path); break;
    default: isFound = readPath(thread, AT_FDCWD, call->rsi, path); // link, symlink
  }
  if (isFound) noteCreated(thread->process->machine, path);
}

void callMakeName(Thread *thread) {
  if (thread->process->machine->disk != NULL) finishCall(thread, finishMakeName);
}

void callRemoveName(Thread *thread) {
  char path[MAX_PATH];
  if (readOnlyPath(thread, path)) keepRemoved(thread->process->machine, path);
}

static bool readNames(const Thread *thread, char from[MAX_PATH], char to[MAX_PATH]) {
  const Registers *call = &thread->call;
  if (call->orig_rax == SYS_rename)
    return readPath(thread, AT_FDCWD, call->rdi, from) && readPath(thread, AT_FDCWD, call->rsi, to);
  return readPath(thread, (int)call->rdi, call->rsi, from) && readPath(thread, (int)call->rdx, call->r10, to);
}

static void finishRename(Thread *thread, long result) {
  if (result != 0) forgetRenamed(thread->process->machine);
}

void callRename(Thread *thread) {
  char from[MAX_PATH], to[MAX_PATH];
  if (!readNames(thread, from, to)) return;
  keepRenamed(thread->process->machine, from, to);
  finishCall(thread, finishRename);
}

static void finishOpen(Thread *thread, long result) {
  if (result < 0) return;
  CLOSED_AT_END descriptor = borrowDescriptor(thread, (int)result);
  adoptFile(thread->process->machine, descriptor);
}

static void finishCreate(Thread *thread, long result) {
  char path[MAX_PATH];
  if (result < 0) return;
  if (readOnlyPath(thread, path)) noteCreated(thread->process->machine, path);
  CLOSED_AT_END descriptor = borrowDescriptor(thread, (int)result);
  forgetFormerFile(thread->process->machine, descriptor);
  finishOpen(thread, result);
}

void beforeOpen(Thread *thread, u64 flags) {
  Machine *machine = thread->process->machine;
  char path[MAX_PATH];
  if (machine->disk == NULL || (flags & O_ACCMODE) == O_RDONLY || !readOnlyPath(thread, path)) return;
  CLOSED_AT_END existing = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (existing >= 0 && (flags & O_TRUNC) != 0) {
    adoptFile(machine, existing);
    keepFrom(machine, existing, 0);
  }
  finishCall(thread, existing < 0 && (flags & O_CREAT) != 0 ? finishCreate : finishOpen);
}
