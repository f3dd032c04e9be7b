#include "coverage/function-table.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "arch/arch.h"
#include "coverage/elf-file.h"
#include "support/fail.h"

// The magic numbers of Go's function table, by the first version that has each; see runtime/symtab.go.
enum { GO_1_2 = 0xfb, GO_1_16 = 0xfa, GO_1_18 = 0xf0, GO_1_20 = 0xf1, GO_TEXT_START = 24 };
// Positions in Go's module data, and the position of the function list's offset in the table's header.
enum { MODULE_MIN_PC = 160, MODULE_TEXT = 176, GO_FUNCTIONS = 64 };

/** The top-level packages of Go's standard library, and the prefixes of generated functions. */
static const char goRuntime[] =
    " archive bufio bytes cmp compress container context crypto database debug embed encoding errors expvar flag fmt go"
    " hash html image index internal io iter log maps math mime net os path plugin reflect regexp runtime slices sort"
    " strconv strings structs sync syscall testing text time type unicode unique vendor weak ";

static bool startsWith(const char *text, const char *prefix) {
  return strncmp(text, prefix, strlen(prefix)) == 0;
}

static void addFunction(FunctionTable *table, const ElfFile *file, Function function) {
  if (!isCode(file, function.address) || function.address % sizeof(Opcode) != 0) return;
  if (strpbrk(function.name, "\t\n") != NULL) return;
  table->functions = grow(table->functions, table->count, sizeof function);
  table->functions[table->count++] = function;
}

static bool isGoRuntime(const char *name) {
  char root[32];
  const size_t length = strcspn(name, "./:");
  const bool isDomain = name[length] == '.' && name[strcspn(name, "/[(")] == '/';
  snprintf(root, sizeof root, " %.*s ", (int)length, name);
  if (name[length] == 0 || name[0] == '_' || startsWith(name, "type..")) return true;
  return !isDomain && length < sizeof root - 2 && strstr(goRuntime, root) != NULL;
}

/** A pointer in a section, which in a position-independent executable may be only in a relocation. */
static u64 pointerAt(const ElfFile *file, const Elf64_Shdr *section, u64 offset) {
  const u64 stored = numberAt(bytesOf(file, section), offset, 8);
  if (stored != 0) return stored;
  const Bytes relocations = bytesOf(file, sectionNamed(file, ".rela.dyn"));
  for (u64 at = 0; at < relocations.size; at += sizeof(Elf64_Rela))
    if (numberAt(relocations, at, 8) == section->sh_addr + offset) return numberAt(relocations, at + 16, 8);
  return 0;
}

/** The address to which the table's offsets are relative; 0 if it is unknown. */
static u64 findGoTextStart(const ElfFile *file, const Elf64_Shdr *section) {
  const u64 stored = pointerAt(file, section, GO_TEXT_START);
  if (stored != 0) return stored;
  // Since Go 1.26, only the module data has it. The first function's address confirms the layout.
  const Elf64_Shdr *module = sectionNamed(file, ".go.module");
  if (module != NULL) {
    const Bytes table = bytesOf(file, section);
    const u64 start = pointerAt(file, module, MODULE_TEXT), first = numberAt(table, numberAt(table, GO_FUNCTIONS, 8), 4);
    if (isCode(file, start) && start + first == pointerAt(file, module, MODULE_MIN_PC)) return start;
  }
  // An external linker, which adds .init, puts C code before Go's.
  const Elf64_Shdr *text = sectionNamed(file, ".text");
  return text == NULL || sectionNamed(file, ".init") != NULL ? 0 : text->sh_addr;
}

/** Returns false if the file has no table of a known version. */
static bool readGoFunctions(const ElfFile *file, FunctionTable *table) {
  const Elf64_Shdr *section = sectionNamed(file, ".gopclntab");
  if (section == NULL) section = sectionNamed(file, ".data.rel.ro.gopclntab");
  const Bytes bytes = bytesOf(file, section);
  const u64 version = numberAt(bytes, 0, 4) ^ 0xffffff00, count = numberAt(bytes, 8, 8);
  const bool hasOffsets = version == GO_1_18 || version == GO_1_20;
  if ((!hasOffsets && version != GO_1_2 && version != GO_1_16) || count > bytes.size / 8) return false;
  const u64 size = hasOffsets ? 4 : 8, base = hasOffsets ? findGoTextStart(file, section) : 0;
  if (hasOffsets && base == 0) return false;
  const u64 names = version == GO_1_2 ? 0 : numberAt(bytes, hasOffsets ? 32 : 24, 8);
  const u64 records = version == GO_1_2 ? 0 : numberAt(bytes, hasOffsets ? GO_FUNCTIONS : 56, 8);
  for (u64 i = 0, entry = version == GO_1_2 ? 16 : records; i < count; i++, entry += 2 * size) {
    const u64 record = records + numberAt(bytes, entry + size, size);
    const char *name = stringAt(bytes, names + numberAt(bytes, record + size, 4));
    if (!isGoRuntime(name)) addFunction(table, file, (Function){.address = base + numberAt(bytes, entry, size), .name = name, .file = ""});
  }
  return true;
}

/** Names that C reserves, and V8's builtins, which it copies to other addresses together with any breakpoints. */
static bool isNativeRuntime(const char *name) {
  return (name[0] == '_' && name[1] != 'Z' && name[1] != 'R') || name[0] == 0 || startsWith(name, "Builtins_");
}

/** FIPS modules abort if the checksum of their code has changed. */
static bool marksCheckedCode(const char *name) {
  return strstr(name, "bcm_text_start") != NULL || startsWith(name, "FIPS_text_start");
}

/** Returns false if the binary checks its own code. */
static bool readSymbols(const ElfFile *file, const Elf64_Shdr *section, FunctionTable *table) {
  if (section == NULL || section->sh_link >= file->header->e_shnum) return true;
  const Bytes symbols = bytesOf(file, section), names = bytesOf(file, &file->sections[section->sh_link]);
  const char *source = "";
  for (u64 at = 0; at + sizeof(Elf64_Sym) <= symbols.size; at += sizeof(Elf64_Sym)) {
    Elf64_Sym symbol;
    memcpy(&symbol, symbols.start + at, sizeof symbol);
    const char *name = stringAt(names, symbol.st_name);
    const bool isLocal = ELF64_ST_BIND(symbol.st_info) == STB_LOCAL;
    if (marksCheckedCode(name)) return false;
    if (ELF64_ST_TYPE(symbol.st_info) == STT_FILE) source = strpbrk(name, "\t\n") == NULL ? name : "";
    if (ELF64_ST_TYPE(symbol.st_info) != STT_FUNC || symbol.st_shndx == SHN_UNDEF || symbol.st_size == 0) continue;
    if (!isNativeRuntime(name)) addFunction(table, file, (Function){.address = symbol.st_value, .name = name, .file = isLocal ? source : ""});
  }
  return true;
}

static int byAddress(const void *a, const void *b) {
  const u64 first = ((const Function *)a)->address, second = ((const Function *)b)->address;
  return first < second ? -1 : first > second;
}

static int byAddressAndName(const void *a, const void *b) {
  return byAddress(a, b) != 0 ? byAddress(a, b) : strcmp(((const Function *)a)->name, ((const Function *)b)->name);
}

/** Keeps one name for each address. */
static void sortFunctions(FunctionTable *table) {
  int kept = 1;
  qsort(table->functions, (size_t)table->count, sizeof *table->functions, byAddressAndName);
  for (int i = 1; i < table->count; i++)
    if (table->functions[i].address != table->functions[kept - 1].address) table->functions[kept++] = table->functions[i];
  table->count = kept;
}

FunctionTable readFunctionTable(const char *path) {
  const FunctionTable none = {.source = "none"};
  ElfFile file;
  if (!mapElfFile(path, &file)) return none;
  FunctionTable table = {.source = "go", .entryPoint = file.header->e_entry, .file = file};
  if (!readGoFunctions(&file, &table)) {
    const Elf64_Shdr *all = sectionNamed(&file, ".symtab");
    table.source = all != NULL ? "symbols" : "exports";
    if (!readSymbols(&file, all != NULL ? all : sectionNamed(&file, ".dynsym"), &table)) {
      free(table.functions);
      return (FunctionTable){.source = "self-checking"};
    }
  }
  if (table.count == 0) return none;
  sortFunctions(&table);
  return table;
}

Function *functionAt(const FunctionTable *table, u64 address) {
  if (table->count == 0) return NULL;
  return bsearch(&(Function){.address = address}, table->functions, (size_t)table->count, sizeof(Function), byAddress);
}
