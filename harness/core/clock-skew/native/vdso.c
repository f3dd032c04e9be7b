#include "vdso.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "arch.h"

extern const unsigned char stubStart[], stubClockGettime[], stubGettimeofday[], stubTime[], stubData[], stubEnd[];

typedef struct {
  uint64_t generation;
  Skew skews[2];
} StubData;

enum { MAX_VDSO_BYTES = 1 << 16 };

static struct {
  const char *name;
  const unsigned char *replacement;
  size_t offset;
  Jump jump;
} functions[] = {
    {.name = VDSO_PREFIX "clock_gettime", .replacement = stubClockGettime},
    {.name = VDSO_PREFIX "gettimeofday", .replacement = stubGettimeofday},
#ifdef __x86_64__
    {.name = VDSO_PREFIX "time", .replacement = stubTime},
#endif
};
enum { FUNCTIONS = sizeof functions / sizeof *functions };

// All 64-bit processes of a kernel start with the same vDSO, so ours serves as the original.
static const unsigned char *original;
static size_t vdsoBytes, stubOffset, dataOffset;

static const char *findVdso(pid_t pid, uint64_t *start, uint64_t *end) {
  char line[512];
  snprintf(line, sizeof line, "/proc/%d/maps", pid);
  FILE *maps = fopen(line, "re");
  if (maps == NULL) return strerror(errno);
  bool isFound = false;
  while (!isFound && fgets(line, sizeof line, maps) != NULL)
    isFound = strstr(line, " [vdso]\n") != NULL && sscanf(line, "%" SCNx64 "-%" SCNx64, start, end) == 2;
  fclose(maps);
  return isFound ? NULL : "it has no vDSO";
}

static const Elf64_Sym *findSymbol(const char *name) {
  const Elf64_Ehdr *header = (const void *)original;
  const Elf64_Shdr *sections = (const void *)(original + header->e_shoff);
  for (int i = 0; i < header->e_shnum; i++) {
    if (sections[i].sh_type != SHT_DYNSYM) continue;
    const Elf64_Sym *symbols = (const void *)(original + sections[i].sh_offset);
    const char *names = (const char *)original + sections[sections[i].sh_link].sh_offset;
    for (size_t s = 0; s < sections[i].sh_size / sizeof *symbols; s++)
      if (strcmp(names + symbols[s].st_name, name) == 0) return &symbols[s];
  }
  return NULL;
}

// Only padding and the section headers, which are not needed at run time, follow the last segment.
static size_t usedBytes(void) {
  const Elf64_Ehdr *header = (const void *)original;
  const Elf64_Phdr *segments = (const void *)(original + header->e_phoff);
  size_t used = 0;
  for (int i = 0; i < header->e_phnum; i++)
    if (segments[i].p_offset + segments[i].p_memsz > used) used = segments[i].p_offset + segments[i].p_memsz;
  return used;
}

const char *preparePatch(void) {
  static const char *const unknownLayout = "the kernel's vDSO has an unknown layout";
  uint64_t start, end;
  if (findVdso(getpid(), &start, &end) != NULL) return "the kernel provides no vDSO";
  original = (const unsigned char *)start;
  vdsoBytes = end - start;
  stubOffset = vdsoBytes - (stubEnd - stubStart);
  dataOffset = stubOffset + (stubData - stubStart);
  if (vdsoBytes > MAX_VDSO_BYTES || usedBytes() > stubOffset) return "the kernel's vDSO has no room for the patch";
  for (int i = 0; i < FUNCTIONS; i++) {
    const Elf64_Sym *symbol = findSymbol(functions[i].name);
    if (symbol == NULL || symbol->st_value >= stubOffset) return unknownLayout;
    functions[i].offset = symbol->st_value;
    int32_t distance = stubOffset + (functions[i].replacement - stubStart) - symbol->st_value;
    functions[i].jump = encodeJump(original + symbol->st_value, distance);
    if (symbol->st_size < functions[i].jump.size) return unknownLayout;
  }
  return NULL;
}

static bool readAt(const Vdso *vdso, size_t offset, void *bytes, size_t size) {
  return pread(vdso->memory, bytes, size, vdso->start + offset) == (ssize_t)size;
}

static bool writeAt(const Vdso *vdso, size_t offset, const void *bytes, size_t size) {
  return pwrite(vdso->memory, bytes, size, vdso->start + offset) == (ssize_t)size;
}

const char *openVdso(Vdso *vdso, pid_t pid) {
  closeVdso(vdso);
  uint64_t end;
  const char *problem = findVdso(pid, &vdso->start, &end);
  if (problem != NULL) return problem;
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/mem", pid);
  vdso->memory = open(path, O_RDWR | O_CLOEXEC);
  if (vdso->memory < 0) return strerror(errno);
  Elf64_Ehdr header;
  if (end - vdso->start == vdsoBytes && readAt(vdso, 0, &header, sizeof header) &&
      memcmp(&header, original, sizeof header) == 0)
    return NULL;
  closeVdso(vdso);
  return "it is not a 64-bit process of this architecture";
}

void closeVdso(Vdso *vdso) {
  if (vdso->memory >= 0) close(vdso->memory);
  vdso->memory = -1;
}

bool isInsideJump(const Vdso *vdso, uint64_t address) {
  for (int i = 0; i < FUNCTIONS; i++) {
    uint64_t entry = vdso->start + functions[i].offset;
    if (address > entry && address < entry + functions[i].jump.size) return true;
  }
  return false;
}

const char *applyPatch(const Vdso *vdso, const Skew *skew) {
  static const char *const refused = "the kernel does not allow writes to its vDSO";
  if (!writeAt(vdso, stubOffset, stubStart, stubData - stubStart)) return refused;
  writeSkew(vdso, skew);
  for (int i = 0; i < FUNCTIONS; i++)
    if (!writeAt(vdso, functions[i].offset, functions[i].jump.bytes, functions[i].jump.size)) return refused;
  return NULL;
}

// The stub stays, because a thread may be inside it.
void removePatch(const Vdso *vdso) {
  for (int i = 0; i < FUNCTIONS; i++)
    writeAt(vdso, functions[i].offset, original + functions[i].offset, functions[i].jump.size);
}

void writeSkew(const Vdso *vdso, const Skew *skew) {
  uint64_t generation;
  if (!readAt(vdso, dataOffset, &generation, sizeof generation)) return;
  generation++;
  if (writeAt(vdso, dataOffset + offsetof(StubData, skews) + generation % 2 * sizeof *skew, skew, sizeof *skew))
    writeAt(vdso, dataOffset, &generation, sizeof generation);
}

PatchState readSkew(const Vdso *vdso, Skew *skew) {
  static unsigned char image[MAX_VDSO_BYTES];
  ssize_t size = pread(vdso->memory, image, vdsoBytes, vdso->start);
  if (size == 0) return EXITED;
  if (size != (ssize_t)vdsoBytes || memcmp(image + stubOffset, stubStart, stubData - stubStart) != 0) return UNPATCHED;
  for (int i = 0; i < FUNCTIONS; i++)
    if (memcmp(image + functions[i].offset, functions[i].jump.bytes, functions[i].jump.size) != 0) return UNPATCHED;
  StubData data;
  memcpy(&data, image + dataOffset, sizeof data);
  *skew = data.skews[data.generation % 2];
  return PATCHED;
}
