#include "syscalls/files.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/stat.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "cluster/commands.h"
#include "disk/disk-calls.h"
#include "sandbox/sandbox.h"
#include "scheduler/scheduler.h"
#include "support/fail.h"
#include "support/trace.h"
#include "syscalls/named-pipes.h"
#include "syscalls/system-files.h"
#include "tracing/tracee.h"

enum { MAX_ANSWER = 1 << 18, MAX_PATH = 65536, PROC_ROOT = 1 };

static char answerFile[256];
static time_t realStart;

void prepareFiles(const char *folder) {
  snprintf(answerFile, sizeof answerFile, "%s/answer", folder);
  realStart = time(NULL);
}

/** The program opens a file with this text instead, which has no name any more when it is replaced. */
static void openText(Thread *thread, const char *text, int size) {
  Registers registers = thread->call;
  unlink(answerFile);
  const int file = open(answerFile, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
  if (file < 0 || fchmod(file, 0644) != 0 || write(file, text, (size_t)size) != size) failCall(answerFile);
  close(file);
  const u64 path = scratchMemory(thread, answerFile, strlen(answerFile) + 1);
  if (registers.orig_rax == SYS_open) {
    registers.rdi = path;
    registers.rsi &= O_CLOEXEC;
  } else {
    registers.rsi = path;
    registers.rdx &= O_CLOEXEC;
  }
  changeCall(thread, &registers, NULL);
  pinned = thread; // before another program replaces the file
}

static int textOf(Thread *thread, const char *path, u64 flags, char *text) {
  if (strncmp(path, "/sim/", 5) == 0) {
    if (!isLab(thread->process->machine)) return NO_SUCH_FILE;
    return executeCommand(path + 5, text, MAX_ANSWER);
  }
  if ((flags & (O_WRONLY | O_RDWR | O_DIRECTORY | O_PATH)) != 0) return REAL_FILE;
  return systemFile(thread, path, text, MAX_ANSWER);
}

/** Without a namespace, processes have other numbers in each run, and paths contain them. Numbers become `#` there. */
static void traceOpen(const char *path) {
  static char shown[MAX_PATH];
  size_t length = 0;
  for (const char *next = path; *next != 0; next++) {
    if (!isdigit((unsigned char)*next))
      shown[length++] = *next;
    else if (!isdigit((unsigned char)next[1]))
      shown[length++] = '#';
  }
  shown[length] = 0;
  trace("open %s", hasFixedProcessNumbers() ? path : shown);
}

void callOpen(Thread *thread) {
  static char path[MAX_PATH], text[MAX_ANSWER];
  const Registers *call = &thread->call;
  const bool isOpen = call->orig_rax == SYS_open;
  if (!readText(thread, isOpen ? call->rdi : call->rsi, path, sizeof path)) return;
  traceOpen(path);
  const int size = textOf(thread, path, isOpen ? call->rsi : call->rdx, text);
  if (size >= 0)
    openText(thread, text, size);
  else if (size == NO_SUCH_FILE)
    answerCall(thread, -ENOENT);
  else if (strncmp(path, "/sim/", 5) == 0)
    answerCall(thread, -EINVAL);
  else if (!openNamedPipe(thread, path, isOpen ? call->rsi : call->rdx))
    beforeOpen(thread, isOpen ? call->rsi : call->rdx);
}

/** Devices and the numbers of pipes and sockets are counted by the kernel since it started. */
static u64 numberOf(u64 *seen, int *count, int most, u64 value) {
  for (int i = 0; i < *count; i++)
    if (seen[i] == value) return (u64)i + 1;
  if (*count < most) seen[(*count)++] = value;
  return (u64)*count;
}

static u64 deviceNumber(u64 device) {
  static u64 seen[256];
  static int count;
  return numberOf(seen, &count, 256, device);
}

static u64 fileNumber(unsigned mode, u64 inode) {
  static u64 seen[4096];
  static int count;
  return S_ISSOCK(mode) || S_ISFIFO(mode) ? numberOf(seen, &count, 4096, inode) : inode;
}

/** Files that were changed in this run have the time of its start. */
static bool isNew(int64_t seconds) {
  return seconds >= realStart;
}

static u64 statAddress(const Registers *call) {
  return call->orig_rax == SYS_newfstatat ? call->rdx : call->rsi;
}

static bool returnStat(const Thread *thread, struct stat file) {
  if (file.st_ino == PROC_ROOT && S_ISDIR(file.st_mode)) file.st_nlink = 2; // one for each process of the real machine
  file.st_dev = deviceNumber(file.st_dev);
  file.st_ino = fileNumber(file.st_mode, file.st_ino);
  struct timespec *times[] = {&file.st_atim, &file.st_mtim, &file.st_ctim};
  for (int i = 0; i < 3; i++)
    if (isNew(times[i]->tv_sec)) *times[i] = (struct timespec){WALL_START / SECONDS, 0};
  return writeMemory(thread, statAddress(&thread->call), &file, sizeof file);
}

static void finishStat(Thread *thread, long result) {
  struct stat file;
  if (result == 0 && readMemory(thread, statAddress(&thread->call), &file, sizeof file)) returnStat(thread, file);
}

/** The call is about a descriptor and not about a path, which only the program itself can follow. */
static bool isOfDescriptor(const Thread *thread) {
  const Registers *call = &thread->call;
  char first = 1;
  if (call->orig_rax == SYS_fstat) return true;
  return call->orig_rax == SYS_newfstatat && (call->r10 & AT_EMPTY_PATH) != 0 && (int)call->rdi >= 0 &&
         readMemory(thread, call->rsi, &first, 1) && first == 0;
}

void callStat(Thread *thread) {
  struct stat file;
  CLOSED_AT_END descriptor = isOfDescriptor(thread) ? borrowDescriptor(thread, (int)thread->call.rdi) : -1;
  if (descriptor < 0) {
    finishCall(thread, finishStat);
    return;
  }
  const bool isKnown = fstat(descriptor, &file) == 0 && returnStat(thread, file);
  answerCall(thread, isKnown ? 0 : -EFAULT);
}

static void finishStatx(Thread *thread, long result) {
  const u64 at = thread->call.r8;
  struct statx file;
  if (result != 0 || !readMemory(thread, at, &file, sizeof file)) return;
  file.stx_dev_minor = (uint32_t)deviceNumber((u64)file.stx_dev_major << 32 | file.stx_dev_minor);
  file.stx_dev_major = 0;
  file.stx_ino = fileNumber(file.stx_mode, file.stx_ino);
  struct statx_timestamp *times[] = {&file.stx_atime, &file.stx_btime, &file.stx_ctime, &file.stx_mtime};
  for (int i = 0; i < 4; i++)
    if (isNew(times[i]->tv_sec)) *times[i] = (struct statx_timestamp){.tv_sec = WALL_START / SECONDS};
  writeMemory(thread, at, &file, sizeof file);
}

void callStatx(Thread *thread) {
  finishCall(thread, finishStatx);
}

static void finishStatfs(Thread *thread, long result) {
  struct statfs system;
  if (result != 0 || !readMemory(thread, thread->call.rsi, &system, sizeof system)) return;
  system.f_bsize = 4096;
  system.f_blocks = 25000000;
  system.f_bfree = system.f_bavail = 20000000;
  system.f_files = 6000000;
  system.f_ffree = 5000000;
  memset(&system.f_fsid, 0, sizeof system.f_fsid);
  writeMemory(thread, thread->call.rsi, &system, sizeof system);
}

void callStatfs(Thread *thread) {
  finishCall(thread, finishStatfs);
}
