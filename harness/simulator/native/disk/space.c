#include "disk/space.h"

off_t endOfSpace(const File *file, off_t offset) {
  const Space space = file->disk->faults.space;
  return space == HAS_SPACE ? INT64_MAX : firstGap(space == NO_WRITES ? &file->preallocated : &file->allocated, offset);
}

off_t endOfSpaceForWrite(const File *file, off_t offset, off_t fileSize) {
  const off_t end = endOfSpace(file, offset);
  if (file->disk->faults.space != NO_NEW_SECTORS) return end;
  return minOffset(end, maxOffset(endOfSector(fileSize), firstGap(&file->preallocated, offset)));
}

bool isAllocated(const File *file, Range range) {
  return firstGap(&file->allocated, range.start) >= range.end;
}

bool lacksSpaceForMappedWrites(const File *file, Range range) {
  for (int i = 0; file->disk->faults.space != HAS_SPACE && i < file->changeCount; i++) {
    const Range part = intersect(file->changes[i].range, range);
    if (file->changes[i].isMapped && part.start < part.end && endOfSpace(file, part.start) < part.end) return true;
  }
  return false;
}

void allocateWritten(File *file, Range range) {
  if (range.start >= range.end || isAllocated(file, range)) return;
  addRange(&file->allocated, blocksAround(range));
  file->disk->lastAllocationAt = now();
}

void preallocate(File *file, Range range) {
  allocateWritten(file, range);
  addRange(&file->preallocated, blocksAround(range));
}

void deallocate(File *file, Range range) {
  removeRange(&file->allocated, blocksWithin(range));
  removeRange(&file->preallocated, blocksWithin(range));
}
