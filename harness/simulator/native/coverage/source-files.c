#include "coverage/source-files.h"

#include <stdlib.h>
#include <string.h>

#include "support/fail.h"

// Section 6.2 of the DWARF 5 standard defines the format, and chapter 7 these numbers.
enum { EXTENDED = 0, COPY = 1, ADVANCE_PC = 2, SET_FILE = 4, CONST_ADD_PC = 8, FIXED_ADVANCE_PC = 9, LAST_OPCODE = 255 };
enum { END_SEQUENCE = 1, SET_ADDRESS = 2 };
enum { CONTENT_PATH = 1 };
enum { FORM_DATA2 = 0x05, FORM_STRING = 0x08, FORM_DATA1 = 0x0b, FORM_UDATA = 0x0f, FORM_DATA16 = 0x1e, FORM_LINE_STRP = 0x1f };
#define LENGTH_OF_DWARF64 0xffffffffull

/** A unit's line program. */
typedef struct {
  Bytes rest, strings;
  u64 offsetSize, instructionSize, lineRange, opcodeBase;
  Bytes operandCounts; // of the standard opcodes, from 1
  const char **files;
  int fileCount;
} Unit;

/** Taking more than is left leaves nothing. */
static Bytes take(Bytes *rest, u64 size) {
  const Bytes taken = partOf(*rest, 0, size);
  *rest = partOf(*rest, size, rest->size - size);
  return taken;
}

static u64 takeNumber(Bytes *rest, u64 size) {
  return numberAt(take(rest, size), 0, size);
}

static u64 takeLeb128(Bytes *rest) {
  for (u64 number = 0, shift = 0;; shift += 7) {
    const u64 byte = takeNumber(rest, 1);
    if (shift < 64) number |= (byte & 0x7f) << shift;
    if (byte < 0x80) return number;
  }
}

static const char *takeString(Bytes *rest) {
  const char *text = stringAt(*rest, 0);
  take(rest, strlen(text) + 1);
  return text;
}

static void addFile(Unit *unit, const char *path) {
  const char *name = strrchr(path, '/') == NULL ? path : strrchr(path, '/') + 1;
  unit->files = grow(unit->files, unit->fileCount, sizeof *unit->files);
  unit->files[unit->fileCount++] = strpbrk(name, "\t\n") == NULL ? name : "";
}

/** Empty unless the form is a string. An unknown form ends the header. */
static const char *takeField(const Unit *unit, Bytes *header, u64 form) {
  switch (form) {
    case FORM_STRING: return takeString(header);
    case FORM_LINE_STRP: return stringAt(unit->strings, takeNumber(header, unit->offsetSize));
    case FORM_UDATA: takeLeb128(header); break;
    case FORM_DATA1: take(header, 1); break;
    case FORM_DATA2: take(header, 2); break;
    case FORM_DATA16: take(header, 16); break;
    default: take(header, header->size);
  }
  return "";
}

/** Reads a list of directories or files in version 5, which begins with the format of its entries. */
static void readPaths(Unit *unit, Bytes *header) {
  const u64 fieldCount = takeNumber(header, 1);
  const Bytes format = *header;
  for (u64 i = 0; i < 2 * fieldCount; i++) takeLeb128(header);
  unit->fileCount = 0;
  for (u64 count = takeLeb128(header); count > 0 && fieldCount > 0 && header->size > 0; count--) {
    Bytes fields = format;
    for (u64 i = 0; i < fieldCount; i++) {
      const u64 content = takeLeb128(&fields);
      const char *text = takeField(unit, header, takeLeb128(&fields));
      if (content == CONTENT_PATH) addFile(unit, text);
    }
  }
}

static void readFilesBeforeVersion5(Unit *unit, Bytes *header) {
  while (*takeString(header) != 0) continue; // the directories
  addFile(unit, "");                         // files count from 1
  for (const char *path; *(path = takeString(header)) != 0;) {
    addFile(unit, path);
    for (int i = 0; i < 3; i++) takeLeb128(header); // its directory, time and size
  }
}

static bool readHeader(Unit *unit) {
  const u64 version = takeNumber(&unit->rest, 2);
  if (version == 5) take(&unit->rest, 2); // the sizes of addresses and segment selectors
  Bytes header = take(&unit->rest, takeNumber(&unit->rest, unit->offsetSize));
  unit->instructionSize = takeNumber(&header, 1);
  take(&header, version >= 4 ? 3 : 2); // operations per instruction, default_is_stmt and line_base
  unit->lineRange = takeNumber(&header, 1);
  unit->opcodeBase = takeNumber(&header, 1);
  unit->operandCounts = take(&header, unit->opcodeBase - 1);
  if (version < 2 || version > 5 || unit->lineRange == 0) return false;
  if (version == 5) readPaths(unit, &header); // the directories
  (version == 5 ? readPaths : readFilesBeforeVersion5)(unit, &header);
  return true;
}

/** Only the first row at an address counts: later ones belong to code that was inlined there. */
static void runProgram(Unit *unit, const FunctionTable *table) {
  const u64 noAddress = UINT64_MAX;
  u64 address = 0, file = 1, lastRow = noAddress;
  while (unit->rest.size > 0) {
    const u64 opcode = takeNumber(&unit->rest, 1);
    const bool isSpecial = opcode >= unit->opcodeBase;
    if (isSpecial || opcode == CONST_ADD_PC) {
      address += ((isSpecial ? opcode : LAST_OPCODE) - unit->opcodeBase) / unit->lineRange * unit->instructionSize;
    } else if (opcode == EXTENDED) {
      Bytes operands = take(&unit->rest, takeLeb128(&unit->rest));
      const u64 extended = takeNumber(&operands, 1);
      if (extended == SET_ADDRESS) address = takeNumber(&operands, sizeof address);
      if (extended == END_SEQUENCE) address = 0, file = 1, lastRow = noAddress;
    } else if (opcode == ADVANCE_PC) {
      address += takeLeb128(&unit->rest) * unit->instructionSize;
    } else if (opcode == FIXED_ADVANCE_PC) {
      address += takeNumber(&unit->rest, 2);
    } else if (opcode == SET_FILE) {
      file = takeLeb128(&unit->rest);
    } else {
      for (u64 count = numberAt(unit->operandCounts, opcode - 1, 1); count > 0; count--) takeLeb128(&unit->rest);
    }
    if ((!isSpecial && opcode != COPY) || address == lastRow) continue;
    lastRow = address;
    Function *function = functionAt(table, address);
    if (function != NULL && file < (u64)unit->fileCount) function->file = unit->files[file];
  }
}

static Bytes uncompressedSection(const ElfFile *file, const char *name) {
  const Elf64_Shdr *section = sectionNamed(file, name);
  return bytesOf(file, section != NULL && (section->sh_flags & SHF_COMPRESSED) == 0 ? section : NULL);
}

void readSourceFiles(const FunctionTable *table) {
  const Bytes strings = uncompressedSection(&table->file, ".debug_line_str");
  for (Bytes rest = uncompressedSection(&table->file, ".debug_line"); rest.size > 0;) {
    const u64 length = takeNumber(&rest, 4);
    const bool isWide = length == LENGTH_OF_DWARF64;
    Unit unit = {.rest = take(&rest, isWide ? takeNumber(&rest, 8) : length), .strings = strings, .offsetSize = isWide ? 8 : 4};
    if (readHeader(&unit)) runProgram(&unit, table);
    free(unit.files);
  }
}
