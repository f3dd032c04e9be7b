#include "inspection/programs.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/sendfile.h>
#include <unistd.h>

#include "coverage/elf-file.h"
#include "inspection/journal.h"
#include "support/fail.h"
#include "support/posix.h"

static struct stat *copied;
static int copiedCount;
static Program **programs;
static int programCount;

/** Ignores the device, which differs between the overlays of one image. */
static bool isSameFile(const struct stat *a, const struct stat *b) {
  return a->st_ino == b->st_ino && a->st_size == b->st_size && a->st_mtim.tv_sec == b->st_mtim.tv_sec &&
         a->st_mtim.tv_nsec == b->st_mtim.tv_nsec;
}

int copyOut(const char *path) {
  struct stat status;
  char name[32];
  CLOSED_AT_END from = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
  if (fstat(from, &status) != 0 || !S_ISREG(status.st_mode)) return -1;
  for (int i = 0; i < copiedCount; i++)
    if (isSameFile(&copied[i], &status)) return i;
  snprintf(name, sizeof name, "file-%d", copiedCount);
  CLOSED_AT_END to = openInspected(name, O_WRONLY | O_CREAT | O_TRUNC);
  for (off_t at = 0; at < status.st_size;) {
    const ssize_t sent = sendfile(to, from, &at, (size_t)(status.st_size - at));
    if (sent == 0) break; // the file was truncated meanwhile
    if (sent < 0 && errno != EINTR) failCall("copy an executable");
  }
  copied = grow(copied, copiedCount, sizeof status);
  copied[copiedCount] = status;
  return copiedCount++;
}

static u64 entryPointOf(const Thread *thread) {
  char path[64];
  Elf64_auxv_t entry;
  snprintf(path, sizeof path, "/proc/%d/auxv", thread->tid);
  CLOSED_AT_END vector = open(path, O_RDONLY | O_CLOEXEC);
  while (read(vector, &entry, sizeof entry) == sizeof entry)
    if (entry.a_type == AT_ENTRY) return entry.a_un.a_val;
  return 0;
}

static bool isGo(const char *path) {
  ElfFile file;
  return mapElfFile(path, &file) &&
         (sectionNamed(&file, ".go.buildinfo") != NULL || sectionNamed(&file, ".gopclntab") != NULL);
}

static Program *addProgram(const Thread *thread, const char *link, Program found) {
  char path[4096];
  Program *program = allocate(sizeof *program);
  *program = found;
  program->number = programCount;
  program->isGo = isGo(link);
  programs = grow(programs, programCount, sizeof(Program *));
  programs[programCount++] = program;
  const int file = copyOut(link);
  beginMachineEvent("program", thread->process->machine);
  addNumber("number", program->number);
  addText("path", readLink(link, path, sizeof path) ? path : "");
  addNumber("file", file);
  addNumber("modifiedAt", program->status.st_mtim.tv_sec);
  addNumber("entryPoint", (long long)program->entryPoint);
  addNumber("isGo", program->isGo);
  endEvent();
  return program;
}

const Program *programOf(Thread *thread) {
  Process *process = thread->process;
  Program found = {0};
  char link[64];
  snprintf(link, sizeof link, "/proc/%d/exe", thread->tid);
  stat(link, &found.status);
  if (process->program != NULL && isSameFile(&process->program->status, &found.status)) return process->program;
  found.entryPoint = entryPointOf(thread);
  for (int i = 0; i < programCount; i++)
    if (isSameFile(&programs[i]->status, &found.status) && programs[i]->entryPoint == found.entryPoint)
      return process->program = programs[i];
  return process->program = addProgram(thread, link, found);
}
