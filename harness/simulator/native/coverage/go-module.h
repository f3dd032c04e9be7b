// Finds a Go executable's main module in its build information, which `go version -m` prints.
#ifndef COVERAGE_GO_MODULE_H
#define COVERAGE_GO_MODULE_H

#include "coverage/elf-file.h"

/** For a build without modules, the main package. Empty if neither is known, as before Go 1.18. */
Bytes findGoModule(const ElfFile *file);

#endif
