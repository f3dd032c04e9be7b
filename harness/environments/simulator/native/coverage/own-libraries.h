// Tells the shared libraries and modules that belong to a store from those of the system and of its language.
#ifndef COVERAGE_OWN_LIBRARIES_H
#define COVERAGE_OWN_LIBRARIES_H

#include <stdbool.h>

/** `path` is canonical. An interpreter's own libraries may be anywhere, so only those of the user's project count there. */
bool isOwnLibrary(const char *path, bool isInInterpreter);

#endif
