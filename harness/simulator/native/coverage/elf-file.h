// Bounds-checked access to a mapped ELF file.
#ifndef COVERAGE_ELF_FILE_H
#define COVERAGE_ELF_FILE_H

#include <elf.h>
#include <stdbool.h>

#include "support/random.h"

typedef struct {
  const char *start;
  u64 size;
} Bytes;

typedef struct {
  Bytes bytes;
  const Elf64_Ehdr *header;
  const Elf64_Shdr *sections;
} ElfFile;

/** Empty if the part is out of bounds. */
Bytes partOf(Bytes whole, u64 offset, u64 size);
/** A little-endian number; 0 if it is out of bounds. */
u64 numberAt(Bytes bytes, u64 offset, u64 size);
/** Empty if it is out of bounds or unterminated. */
const char *stringAt(Bytes bytes, u64 offset);

/** The file stays mapped. Returns false unless it is a 64-bit ELF file with section headers. */
bool mapElfFile(const char *path, ElfFile *file);
/** NULL if there is none. */
const Elf64_Shdr *sectionNamed(const ElfFile *file, const char *name);
/** Empty for NULL. */
Bytes bytesOf(const ElfFile *file, const Elf64_Shdr *section);
bool isCode(const ElfFile *file, u64 address);

/** The address, before relocation, at which the loader maps the code at this offset. False: there is none. */
bool findCodeAddress(const ElfFile *file, u64 offset, u64 *address);

#endif
