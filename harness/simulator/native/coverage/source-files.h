// Finds the source file of each function in DWARF's line table, versions 2 to 5.
#ifndef COVERAGE_SOURCE_FILES_H
#define COVERAGE_SOURCE_FILES_H

#include "coverage/function-table.h"

/** Sets `file` of the functions that were compiled with `-g`. Compressed and malformed tables are ignored. */
void readSourceFiles(const FunctionTable *table);

#endif
