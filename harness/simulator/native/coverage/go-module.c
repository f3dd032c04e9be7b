#include "coverage/go-module.h"

#include <string.h>

static bool beginsWith(Bytes bytes, u64 offset, const char *text) {
  const Bytes part = partOf(bytes, offset, strlen(text));
  return part.size > 0 && memcmp(part.start, text, part.size) == 0;
}

/** The first word that stands between these two texts. */
static Bytes wordBetween(Bytes bytes, const char *before, const char *after) {
  for (u64 at = 0; at < bytes.size; at++) {
    if (!beginsWith(bytes, at, before)) continue;
    const u64 start = at + strlen(before);
    u64 end = start;
    while (numberAt(bytes, end, 1) > ' ') end++;
    if (beginsWith(bytes, end, after)) return partOf(bytes, start, end - start);
  }
  return (Bytes){0};
}

Bytes findGoModule(const ElfFile *file) {
  const Bytes info = bytesOf(file, sectionNamed(file, ".go.buildinfo"));
  const Bytes module = wordBetween(info, "\nmod\t", "\t");
  if (module.size > 0) return module;
  const Bytes package = wordBetween(info, "path\t", "\n");
  // `go build main.go` lists the main module as a dependency without a version.
  return beginsWith(package, 0, "command-line-arguments") ? wordBetween(info, "\ndep\t", "\t(devel)") : package;
}
