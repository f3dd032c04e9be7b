#include "coverage/elf-file.h"

#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "support/posix.h"

Bytes partOf(Bytes whole, u64 offset, u64 size) {
  return offset <= whole.size && size <= whole.size - offset ? (Bytes){whole.start + offset, size} : (Bytes){"", 0};
}

u64 numberAt(Bytes bytes, u64 offset, u64 size) {
  const Bytes part = partOf(bytes, offset, size);
  u64 number = 0;
  memcpy(&number, part.start, part.size);
  return number;
}

const char *stringAt(Bytes bytes, u64 offset) {
  return offset < bytes.size && memchr(bytes.start + offset, 0, bytes.size - offset) != NULL ? bytes.start + offset : "";
}

bool mapElfFile(const char *path, ElfFile *file) {
  struct stat status;
  CLOSED_AT_END descriptor = open(path, O_RDONLY | O_CLOEXEC);
  if (fstat(descriptor, &status) != 0 || (size_t)status.st_size < sizeof(Elf64_Ehdr)) return false;
  const void *start = mmap(NULL, (size_t)status.st_size, PROT_READ, MAP_PRIVATE, descriptor, 0);
  if (start == MAP_FAILED) return false;
  const Elf64_Ehdr *header = file->header = start;
  file->bytes = (Bytes){start, (u64)status.st_size};
  const Bytes sections = partOf(file->bytes, header->e_shoff, header->e_shnum * sizeof(Elf64_Shdr));
  file->sections = (const void *)sections.start;
  return header->e_ident[EI_CLASS] == ELFCLASS64 && sections.size > 0 && header->e_shstrndx < header->e_shnum;
}

const Elf64_Shdr *sectionNamed(const ElfFile *file, const char *name) {
  const Bytes names = bytesOf(file, &file->sections[file->header->e_shstrndx]);
  for (int i = 0; i < file->header->e_shnum; i++)
    if (strcmp(stringAt(names, file->sections[i].sh_name), name) == 0) return &file->sections[i];
  return NULL;
}

Bytes bytesOf(const ElfFile *file, const Elf64_Shdr *section) {
  return section == NULL ? (Bytes){"", 0} : partOf(file->bytes, section->sh_offset, section->sh_size);
}

bool isCode(const ElfFile *file, u64 address) {
  for (int i = 0; i < file->header->e_shnum; i++) {
    const Elf64_Shdr *section = &file->sections[i];
    if ((section->sh_flags & SHF_EXECINSTR) != 0 && address - section->sh_addr < section->sh_size) return true;
  }
  return false;
}

bool findCodeAddress(const ElfFile *file, u64 offset, u64 *address) {
  const u64 page = (u64)getpagesize();
  const Bytes segments = partOf(file->bytes, file->header->e_phoff, file->header->e_phnum * sizeof(Elf64_Phdr));
  for (u64 at = 0; at < segments.size; at += sizeof(Elf64_Phdr)) {
    Elf64_Phdr segment;
    memcpy(&segment, segments.start + at, sizeof segment);
    if (segment.p_type != PT_LOAD || (segment.p_flags & PF_X) == 0 || segment.p_offset / page * page != offset) continue;
    *address = segment.p_vaddr / page * page;
    return true;
  }
  return false;
}
