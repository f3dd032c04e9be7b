#include "coverage/own-libraries.h"

#include <string.h>

#include "arch/arch.h"
#include "support/posix.h"

static const char *const systemDirectories[] = {"/lib/", "/lib64/", "/usr/lib/", "/usr/lib64/"};
/** Runtimes and common dependencies, which installations often bring along. */
static const char *const runtimes[] = {
    "ld-",     "libc.",      "libm.",       "libc++", "libstdc++", "libgcc",  "libgomp",  "libasan",
    "libtsan", "libubsan",   "libjemalloc", "libssl", "libcrypto", "libicu",  "libz.",    "libzstd",
    "liblz4",  "libtcmalloc", "libcurl",    "libxml", "libkrb5",   "libldap", "libiconv", "libpython",
};

/** Subdirectories, such as /usr/lib/postgresql, hold the modules of one package. */
static bool isInSystemDirectory(const char *path, const char *name) {
  for (size_t i = 0; i < sizeof systemDirectories / sizeof *systemDirectories; i++)
    if (startsWith(path, systemDirectories[i]) && path + strlen(systemDirectories[i]) == name) return true;
  return (startsWith(path, "/lib/") || startsWith(path, "/usr/lib/")) && strstr(path, "/" ARCHITECTURE "-linux-") != NULL;
}

bool isOwnLibrary(const char *path, bool isInInterpreter) {
  const char *name = strrchr(path, '/');
  if (name++ == NULL || isInSystemDirectory(path, name)) return false;
  for (size_t i = 0; i < sizeof runtimes / sizeof *runtimes; i++)
    if (startsWith(name, runtimes[i])) return false;
  return !isInInterpreter || (strstr(path, "/_project/") != NULL && strstr(path, "/site-packages/") == NULL);
}
