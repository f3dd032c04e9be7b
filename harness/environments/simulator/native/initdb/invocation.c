#include "initdb/invocation.h"

#include <fcntl.h>
#include <getopt.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/trace.h"
#include "support/fail.h"
#include "support/file-tree.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { DIRECTORY = 'D', PASSWORD_FILE = 256, SETTING };

// Any other option, such as --waldir or --sync-only, leaves the process alone.
// clang-format off
#define VALUE(name) {name, required_argument, NULL, SETTING}
#define SWITCH(name) {name, no_argument, NULL, SETTING}
static const char shortOptions[] = "A:c:D:E:gkNT:U:";
static const struct option longOptions[] = {
    {"pgdata", required_argument, NULL, DIRECTORY}, {"pwfile", required_argument, NULL, PASSWORD_FILE},
    VALUE("auth"), VALUE("auth-host"), VALUE("auth-local"), VALUE("encoding"), VALUE("icu-locale"), VALUE("lc-collate"),
    VALUE("lc-ctype"), VALUE("lc-messages"), VALUE("lc-monetary"), VALUE("lc-numeric"), VALUE("lc-time"), VALUE("locale"),
    VALUE("locale-provider"), VALUE("set"), VALUE("text-search-config"), VALUE("username"), VALUE("wal-segsize"),
    SWITCH("allow-group-access"), SWITCH("data-checksums"), SWITCH("no-instructions"), SWITCH("no-locale"), SWITCH("no-sync"),
    {NULL, 0, NULL, 0},
};
// clang-format on

static bool readProcessLink(pid_t pid, const char *name, char path[4096]) {
  char link[64];
  snprintf(link, sizeof link, "/proc/%d/%s", pid, name);
  return readLink(link, path, 4096);
}

bool runsInitdb(const Thread *thread) {
  char path[4096], server[4200];
  const char *name = readProcessLink(thread->tid, "exe", path) ? strrchr(path, '/') : NULL;
  if (name == NULL || strcmp(name, "/initdb") != 0) return false;
  // An application may have its own program of that name.
  snprintf(server, sizeof server, "/proc/%d/root%.*s/postgres", thread->tid, (int)(name - path), path);
  return stat(server, &(struct stat){0}) == 0;
}

/** Forks. The child has the files and rights of the invocation. */
static pid_t forkInPlaceOf(const Invocation *invocation) {
  const pid_t child = fork();
  if (child < 0) failCall("fork");
  if (child == 0 && !(enterFilesOf(invocation->pid) && takeRights(&invocation->rights))) _exit(1);
  return child;
}

static bool succeeds(pid_t child) {
  int status;
  return awaitStop(child, &status) == child && status == 0;
}

bool inDataDirectory(const Invocation *invocation, bool (*work)(int directory, int other), int other) {
  const pid_t child = forkInPlaceOf(invocation);
  if (child != 0) return succeeds(child);
  mkdir(invocation->directory, 0700);
  _exit(!work(openDirectory(AT_FDCWD, invocation->directory), other));
}

static bool isEmptyAndOwned(int directory, int other) {
  struct stat file;
  (void)other;
  return fstat(directory, &file) == 0 && file.st_uid == geteuid() && isEmptyDirectory(directory);
}

/** A shell's `<(…)` is a pipe. Its bytes stay in it, in case the process runs after all. */
static bool copyFromPipe(const Thread *thread, int descriptor, int to, size_t size) {
  CLOSED_AT_END from = borrowDescriptor(thread, descriptor);
  struct pollfd end = {from, 0, 0};
  return poll(&end, 1, 0) > 0 && end.revents == POLLHUP && tee(from, to, size, SPLICE_F_NONBLOCK) > 0;
}

static bool copyFromFile(const Invocation *invocation, const char *path, int to) {
  char bytes[sizeof invocation->password];
  struct stat file;
  if (startsWith(path, "/dev/") || startsWith(path, "/proc/")) return false; // may depend on who opens it
  const pid_t child = forkInPlaceOf(invocation);
  if (child != 0) return succeeds(child);
  const int from = open(path, O_RDONLY | O_NONBLOCK);
  const ssize_t size = fstat(from, &file) == 0 && S_ISREG(file.st_mode) ? read(from, bytes, sizeof bytes) : -1;
  _exit(size <= 0 || write(to, bytes, (size_t)size) != size);
}

static bool readPassword(const Thread *thread, const char *path, Invocation *invocation) {
  const size_t room = sizeof invocation->password;
  int ends[2], descriptor;
  if (pipe2(ends, O_CLOEXEC | O_NONBLOCK) != 0) failCall("pipe");
  CLOSED_AT_END from = ends[0];
  CLOSED_AT_END to = ends[1];
  const bool isPipe = sscanf(path, "/dev/fd/%d", &descriptor) == 1;
  if (!(isPipe ? copyFromPipe(thread, descriptor, to, room) : copyFromFile(invocation, path, to))) return false;
  invocation->passwordSize = (int)read(from, invocation->password, room);
  return invocation->passwordSize > 0 && invocation->passwordSize < (int)room;
}

static bool readOptions(const Thread *thread, char **arguments, char **variables, Invocation *invocation) {
  const char *directory = NULL, *passwordFile = NULL;
  int count = 0;
  while (arguments[count] != NULL) count++;
  optind = opterr = 0;
  for (int option; (option = getopt_long(count, arguments, shortOptions, longOptions, NULL)) != -1;) {
    if (option == '?') return false;
    if (option == DIRECTORY) directory = optarg;
    if (option == PASSWORD_FILE) passwordFile = optarg;
  }
  if (directory == NULL && optind < count) directory = arguments[optind++];
  for (; directory == NULL && *variables != NULL; variables++)
    if (startsWith(*variables, "PGDATA=")) directory = *variables + strlen("PGDATA=");
  if (directory == NULL || optind < count || strlen(directory) >= sizeof invocation->directory) return false;
  strcpy(invocation->directory, directory);
  return passwordFile == NULL || readPassword(thread, passwordFile, invocation);
}

static void addToKey(Invocation *invocation, const void *bytes, size_t size) {
  const u64 parts[] = {invocation->key, hashOf(bytes, size)};
  invocation->key = hashOf(parts, sizeof parts);
}

static void addStringsToKey(Invocation *invocation, char *const *strings) {
  for (; *strings != NULL; strings++) addToKey(invocation, *strings, strlen(*strings) + 1);
  addToKey(invocation, "", 0);
}

bool readInvocation(const Thread *thread, Invocation *invocation) {
  char link[64], workingDirectory[4096];
  struct stat program;
  const pid_t pid = thread->tid;
  *invocation = (Invocation){.pid = pid, .passwordSize = -1};
  snprintf(link, sizeof link, "/proc/%d/exe", pid);
  if (!readRights(pid, &invocation->rights) || invocation->rights.user == 0 || stat(link, &program) != 0) return false;
  if (!readProcessLink(pid, "exe", invocation->program) || !readProcessLink(pid, "cwd", workingDirectory)) return false;

  char **arguments = readStrings(pid, "cmdline"), **variables = readStrings(pid, "environ");
  addStringsToKey(invocation, arguments);
  addStringsToKey(invocation, variables);
  const bool isUnderstood = readOptions(thread, arguments, variables, invocation);
  freeStrings(arguments);
  freeStrings(variables);

  const FileVersion version = versionOf(&program);
  addToKey(invocation, &version, sizeof version);
  addStringsToKey(invocation, (char *[]){thread->process->machine->name, invocation->program, workingDirectory, NULL});
  addToKey(invocation, &invocation->rights, sizeof invocation->rights);
  addToKey(invocation, invocation->password, sizeof invocation->password);
  return isUnderstood && inDataDirectory(invocation, isEmptyAndOwned, -1);
}
