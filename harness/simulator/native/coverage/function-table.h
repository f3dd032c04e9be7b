// Reads the functions of an executable from Go's function table or from its ELF symbols.
#ifndef COVERAGE_FUNCTION_TABLE_H
#define COVERAGE_FUNCTION_TABLE_H

#include <stdbool.h>

#include "arch/arch.h"
#include "coverage/elf-file.h"

typedef struct {
  u64 address;      // before relocation
  const char *name; // mangled
  const char *file; // the source file; empty if unknown
  bool wasEntered, hasOriginal;
  Opcode original; // its first instruction as a process has it without our breakpoint
} Function;

typedef struct {
  /** `go`, `symbols`, `exports` (a stripped binary's dynamic symbols), `none`, or `self-checking`. */
  const char *source;
  u64 entryPoint;      // before relocation
  ElfFile file;        // only if there are functions
  Function *functions; // sorted by address, without the language runtime's functions
  int count;
} FunctionTable;

/** A file that is unreadable or malformed has no functions. */
FunctionTable readFunctionTable(const char *path);
/** The function that starts at this address; NULL if there is none. */
Function *functionAt(const FunctionTable *table, u64 address);

#endif
