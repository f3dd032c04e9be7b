#include "arch/patches.h"

#include <string.h>

#include "support/fail.h"

void addPatch(Patches *patches, u64 offset, const void *bytes, size_t size) {
  Patch patch = {.offset = offset, .size = size};
  memcpy(patch.bytes, bytes, size);
  patches->all = grow(patches->all, patches->count, sizeof patch);
  patches->all[patches->count++] = patch;
}
