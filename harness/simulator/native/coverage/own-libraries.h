// Tells the shared libraries and modules that belong to a store from system and language libraries.
#ifndef COVERAGE_OWN_LIBRARIES_H
#define COVERAGE_OWN_LIBRARIES_H

#include <stdbool.h>

/** `path` is canonical. An interpreter's own libraries may be anywhere, so only libraries in the user's project count there. */
bool isOwnLibrary(const char *path, bool isInInterpreter);

#endif
