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
#include <sys/sysmacros.h>
#include <time.h>
#include <unistd.h>

#include "blocking/parking.h"
#include "cluster/trace.h"
#include "disk/inodes.h"
#include "disk/name-calls.h"
#include "disk/paths.h"
#include "support/fail.h"
#include "support/posix.h"
#include "syscalls/file-numbers.h"
#include "syscalls/file-times.h"
#include "syscalls/named-pipes.h"
#include "syscalls/output-devices.h"
#include "syscalls/project-files.h"
#include "syscalls/system-files.h"
#include "tracing/tracee.h"

enum { MAX_ANSWER = 1 << 18, MAX_PATH = 65536 };
enum { MAX_SYSTEM_FILE = 1 << 24 }; // a table in /proc/net has up to 180 bytes for each socket

static char answerFile[256];
static Executor executeCommand;

void prepareFiles(const char *directory, Executor executor) {
  executeCommand = executor;
  snprintf(answerFile, sizeof answerFile, "%s/answer", directory);
  noteRealStart();
}

/** Redirects the open to a temporary file with this text. The next substitution unlinks that file. */
static void openText(Thread *thread, const char *text, int size) {
  unlink(answerFile);
  const int file = open(answerFile, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
  if (file < 0 || fchmod(file, 0644) != 0 || write(file, text, (size_t)size) != size) failCall(answerFile);
  close(file);
  const u64 path = scratchMemory(thread, answerFile, strlen(answerFile) + 1);
  changeCall(thread, SYS_openat, (Arguments){{(u64)AT_FDCWD, path, openArguments(thread).flags & O_CLOEXEC}}, NULL);
  pinned = thread; // before another program replaces the file
}

static int readOrExecute(Thread *thread, const char *path, OpenArguments call, char *text) {
  char absolute[PATH_SIZE];
  if (strncmp(path, "/sim/", 5) == 0) {
    if (!isControllerMachine(thread->process->machine)) return NO_SUCH_FILE;
    return executeCommand(path + 5, text, MAX_ANSWER);
  }
  const bool reads = (call.flags & (O_WRONLY | O_TRUNC | O_DIRECTORY | O_PATH)) == 0;
  if (!reads || !makeAbsolute(thread, call.directory, path, absolute)) return REAL_FILE;
  if (isHiddenCache(thread, absolute)) return NO_SUCH_FILE;
  noteOpened(thread, absolute);
  return (call.flags & O_RDWR) != 0 ? REAL_FILE : systemFile(thread, absolute, text, MAX_SYSTEM_FILE);
}

/** Without namespaces, PIDs and the root's number vary between runs, so the trace replaces numbers with `#`. */
static void traceOpen(const Thread *thread, const char *path) {
  static char shown[MAX_PATH];
  size_t length = 0;
  for (const char *next = path; *next != 0; next++) {
    if (!isdigit((unsigned char)*next))
      shown[length++] = *next;
    else if (!isdigit((unsigned char)next[1]))
      shown[length++] = '#';
  }
  shown[length] = 0;
  traceProcess(thread->process, "opens %s", shown);
}

/** The name of a file is part of what a node writes, with its numbers. */
static void traceCreatedName(const Thread *thread, const char *path) {
  const char *slash = strrchr(path, '/'), *name = slash == NULL ? path : slash + 1;
  traceContent(thread->process->machine->name, "names a file with", strlen(name), hashOf(name, strlen(name)));
}

void callOpen(Thread *thread) {
  static char path[MAX_PATH], text[MAX_SYSTEM_FILE];
  const OpenArguments call = openArguments(thread);
  if (!readText(thread, call.path, path, sizeof path)) return;
  if (!isOnController(thread)) traceOpen(thread, path);
  if (!isOnController(thread) && (call.flags & O_CREAT) != 0) traceCreatedName(thread, path);
  const int size = readOrExecute(thread, path, call, text);
  if (size >= 0)
    openText(thread, text, size);
  else if (size == NO_SUCH_FILE)
    answerCall(thread, -ENOENT);
  else if (strncmp(path, "/sim/", 5) == 0)
    answerCall(thread, -EINVAL);
  else if (!openOutputDevice(thread, path) && !openNamedPipe(thread, path))
    trackOpen(thread);
}

static Inode knownOrEmpty(dev_t device, u64 number) {
  const Inode *inode = findInode(device, number);
  return inode == NULL ? (Inode){0} : *inode;
}

static u64 statAddress(const Thread *thread) {
  return argumentsOf(thread).at[callNumber(thread) == SYS_newfstatat ? 2 : 1];
}

static bool returnStat(const Thread *thread, struct stat file) {
  const Inode inode = knownOrEmpty(file.st_dev, file.st_ino);
  const FileTimes times = timesOf(thread, &inode, file.st_mode, file.st_mtim);
  if (file.st_ino == PROC_ROOT && S_ISDIR(file.st_mode)) file.st_nlink = 2; // one for each process of the real machine
  file.st_nlink -= (nlink_t)inode.hiddenLinks;
  file.st_ino = fileNumber(thread, file.st_dev, file.st_ino);
  file.st_dev = deviceNumber(thread, file.st_dev);
  file.st_atim = times.accessed;
  file.st_mtim = times.modified;
  file.st_ctim = times.changed;
  return writeMemory(thread, statAddress(thread), &file, sizeof file);
}

static void finishStat(Thread *thread, long result) {
  struct stat file;
  if (result == 0 && readMemory(thread, statAddress(thread), &file, sizeof file)) returnStat(thread, file);
}

/** The call is about a descriptor and not about a path, which only the program itself can follow. */
static bool isOfDescriptor(const Thread *thread) {
  ARGUMENTS(thread, descriptor, path, status, flags);
  char first = 1;
  if (callNumber(thread) == SYS_fstat) return true;
  return callNumber(thread) == SYS_newfstatat && (args.flags & AT_EMPTY_PATH) != 0 && (int)args.descriptor >= 0 &&
         readMemory(thread, args.path, &first, 1) && first == 0;
}

void callStat(Thread *thread) {
  ARGUMENTS(thread, descriptor);
  struct stat file;
  CLOSED_AT_END descriptor = isOfDescriptor(thread) ? borrowDescriptor(thread, (int)args.descriptor) : -1;
  if (descriptor < 0) {
    finishCall(thread, finishStat);
    return;
  }
  const bool isKnown = fstat(descriptor, &file) == 0 && returnStat(thread, file);
  answerCall(thread, isKnown ? 0 : -EFAULT);
}

static struct statx_timestamp timestampOf(struct timespec time) {
  return (struct statx_timestamp){.tv_sec = time.tv_sec, .tv_nsec = (uint32_t)time.tv_nsec};
}

static void finishStatx(Thread *thread, long result) {
  ARGUMENTS(thread, directory, path, flags, mask, status);
  struct statx file;
  if (result != 0 || !readMemory(thread, args.status, &file, sizeof file)) return;
  const dev_t device = makedev(file.stx_dev_major, file.stx_dev_minor);
  const Inode inode = knownOrEmpty(device, file.stx_ino);
  file.stx_nlink -= (uint32_t)inode.hiddenLinks;
  file.stx_dev_minor = (uint32_t)deviceNumber(thread, device);
  file.stx_dev_major = 0;
  file.stx_ino = fileNumber(thread, device, file.stx_ino);
  const struct timespec modified = {file.stx_mtime.tv_sec, file.stx_mtime.tv_nsec};
  const FileTimes times = timesOf(thread, &inode, file.stx_mode, modified);
  file.stx_atime = timestampOf(times.accessed);
  file.stx_btime = timestampOf(times.created);
  file.stx_mtime = timestampOf(times.modified);
  file.stx_ctime = timestampOf(times.changed);
  writeMemory(thread, args.status, &file, sizeof file);
}

void callStatx(Thread *thread) {
  finishCall(thread, finishStatx);
}

static void finishStatfs(Thread *thread, long result) {
  ARGUMENTS(thread, file, status);
  struct statfs system;
  if (result != 0 || !readMemory(thread, args.status, &system, sizeof system)) return;
  system.f_bsize = 4096;
  system.f_blocks = 25000000;
  system.f_bfree = system.f_bavail = 20000000;
  system.f_files = 6000000;
  system.f_ffree = 5000000;
  memset(&system.f_fsid, 0, sizeof system.f_fsid);
  writeMemory(thread, args.status, &system, sizeof system);
}

void callStatfs(Thread *thread) {
  finishCall(thread, finishStatfs);
}
