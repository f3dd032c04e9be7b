#include "inspection/core-file.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/procfs.h>
#include <sys/ptrace.h>
#include <sys/uio.h>
#include <unistd.h>

#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

#define PAGE ((u64)getpagesize())
enum { PAGES_AT_ONCE = 512, MAX_STACK = 1 << 20, MAX_MAPPED_FILE = 256 << 20, MAX_SEGMENTS = PN_XNUM - 2 };
#define IS_PRESENT_OR_SWAPPED (3ull << 62) // in /proc/PID/pagemap

Mappings readMappings(const Thread *thread) {
  char line[4608], rights[8];
  Mappings mappings = {0};
  snprintf(line, sizeof line, "/proc/%d/maps", thread->tid);
  FILE *maps = fopen(line, "re");
  if (maps == NULL) failCall("read a node's memory map");
  u64 start, end, offset;
  for (int pathAt; fgets(line, sizeof line, maps) != NULL;) {
    if (sscanf(line, "%" SCNx64 "-%" SCNx64 " %7s %" SCNx64 " %*s %*s %n", &start, &end, rights, &offset, &pathAt) != 4)
      continue;
    line[strcspn(line, "\n")] = 0;
    mappings.all = grow(mappings.all, mappings.count, sizeof(Mapping));
    mappings.all[mappings.count++] = (Mapping){
        start, end, offset, rights[0] == 'r', rights[1] == 'w', rights[2] == 'x', rights[3] == 's', strdup(line + pathAt)};
  }
  fclose(maps);
  return mappings;
}

void freeMappings(Mappings *mappings) {
  for (int i = 0; i < mappings->count; i++) free(mappings->all[i].path);
  free(mappings->all);
}

static void writeAt(int file, const void *bytes, size_t size, u64 offset) {
  if (pwrite(file, bytes, size, (off_t)offset) != (ssize_t)size) failCall("write a core file");
}

/** Returns the offset after the note. */
static u64 writeNote(int file, u64 offset, uint32_t type, const void *content, size_t size) {
  const struct {
    Elf64_Nhdr header;
    char name[8];
  } note = {{sizeof "CORE", (uint32_t)size, type}, "CORE"};
  writeAt(file, &note, sizeof note, offset);
  writeAt(file, content, size, offset + sizeof note);
  return offset + sizeof note + (size + 3) / 4 * 4;
}

static u64 writeThread(int file, u64 offset, const Thread *thread) {
  const Registers registers = readRegisters(thread);
  struct elf_prstatus status = {.pr_pid = thread->tid, .pr_cursig = (short)thread->signal, .pr_fpvalid = true};
  elf_fpregset_t floats = {0};
  memcpy(&status.pr_reg, &registers, sizeof registers);
  ptrace(PTRACE_GETREGSET, thread->tid, (long)NT_FPREGSET, &(struct iovec){&floats, sizeof floats});
  offset = writeNote(file, offset, NT_PRSTATUS, &status, sizeof status);
  return writeNote(file, offset, NT_FPREGSET, &floats, sizeof floats);
}

static int openProcFile(const Thread *thread, const char *name) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/%s", thread->tid, name);
  return open(path, O_RDONLY | O_CLOEXEC);
}

static u64 writeNotes(int file, u64 offset, const Thread *thread, bool isComplete) {
  char vector[1024];
  struct elf_prpsinfo process = {.pr_pid = thread->process->pid};
  snprintf(process.pr_psargs, sizeof process.pr_psargs, "%s", programName(thread));
  offset = writeNote(file, offset, NT_PRPSINFO, &process, sizeof process);
  CLOSED_AT_END auxv = openProcFile(thread, "auxv");
  const ssize_t size = read(auxv, vector, sizeof vector);
  if (size > 0) offset = writeNote(file, offset, NT_AUXV, vector, (size_t)size);
  offset = writeThread(file, offset, thread);
  for (int i = 0; isComplete && i < threadCount; i++)
    if (threads[i] != thread && threads[i]->process == thread->process && threads[i]->state < LEAVING)
      offset = writeThread(file, offset, threads[i]);
  return offset;
}

/** The part of a mapping that goes into the file. Debuggers read code from the executables. */
static Mapping savedPart(Mapping mapping, u64 stackTop, bool isComplete) {
  const bool isFile = mapping.path[0] == '/';
  if (isComplete) {
    const bool isLeftOut = isFile && (mapping.isCode || mapping.end - mapping.start > MAX_MAPPED_FILE);
    if (isLeftOut || !mapping.isReadable) mapping.end = mapping.start;
  } else if (stackTop >= mapping.start && stackTop < mapping.end) {
    const u64 below = stackTop / PAGE * PAGE - PAGE; // includes the red zone
    if (below > mapping.start) mapping.start = below;
    if (mapping.end - mapping.start > MAX_STACK) mapping.end = mapping.start + MAX_STACK;
  } else {
    mapping.end = mapping.start;
  }
  return mapping;
}

/** Untouched anonymous pages become holes in the file. Runtimes reserve gigabytes of them. */
static void writeMemoryOf(int file, u64 offset, const Thread *thread, const Mapping *mapping) {
  const bool isAnonymous = mapping->path[0] != '/' && !mapping->isCode;
  CLOSED_AT_END pagemap = openProcFile(thread, "pagemap");
  u64 states[PAGES_AT_ONCE];
  static char page[MAX_PAGE_SIZE];
  for (u64 at = mapping->start, index = 0; at < mapping->end; at += PAGE, index = (index + 1) % PAGES_AT_ONCE) {
    if (index == 0) {
      memset(states, 0xff, sizeof states);
      if (isAnonymous && pread(pagemap, states, sizeof states, (off_t)(at / PAGE * sizeof *states)) < 0) errno = 0;
    }
    if ((states[index] & IS_PRESENT_OR_SWAPPED) != 0 && readMemory(thread, at, page, PAGE))
      writeAt(file, page, PAGE, offset + at - mapping->start);
  }
}

static void writeHeader(int file, int segmentCount) {
  const Elf64_Ehdr header = {
      .e_ident = {ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
      .e_type = ET_CORE,
      .e_machine = ELF_MACHINE,
      .e_version = EV_CURRENT,
      .e_phoff = sizeof header,
      .e_ehsize = sizeof header,
      .e_phentsize = sizeof(Elf64_Phdr),
      .e_phnum = (uint16_t)segmentCount,
  };
  writeAt(file, &header, sizeof header, 0);
}

void writeCore(int file, const Thread *thread, const Mappings *mappings, bool isComplete) {
  const Registers registers = readRegisters(thread);
  const u64 notesAt = sizeof(Elf64_Ehdr) + (u64)(mappings->count + 1) * sizeof(Elf64_Phdr);
  const u64 notesEnd = writeNotes(file, notesAt, thread, isComplete);
  Elf64_Phdr segment = {.p_type = PT_NOTE, .p_offset = notesAt, .p_filesz = notesEnd - notesAt};
  writeAt(file, &segment, sizeof segment, sizeof(Elf64_Ehdr));
  int count = 1;
  u64 offset = (notesEnd + PAGE - 1) / PAGE * PAGE;
  for (int i = 0; i < mappings->count && count < MAX_SEGMENTS; i++) {
    const Mapping part = savedPart(mappings->all[i], stackPointer(&registers), isComplete);
    const u64 size = part.end - part.start;
    if (size == 0) continue;
    const uint32_t flags = PF_R | (part.isWritable ? PF_W : 0) | (part.isCode ? PF_X : 0);
    segment = (Elf64_Phdr){PT_LOAD, flags, offset, part.start, 0, size, size, PAGE};
    writeAt(file, &segment, sizeof segment, sizeof(Elf64_Ehdr) + (u64)count++ * sizeof segment);
    writeMemoryOf(file, offset, thread, &part);
    offset += size;
  }
  writeHeader(file, count);
  if (ftruncate(file, (off_t)offset) != 0) failCall("write a core file");
}
