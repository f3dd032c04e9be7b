// Which blocks of a file have space on the disk. A full disk refuses writes to the others.
#ifndef DISK_SPACE_H
#define DISK_SPACE_H

#include "disk/content.h"

/** Where a write that starts at `offset` runs out of space; INT64_MAX unless the disk is full. */
off_t endOfSpace(const File *file, off_t offset);
/** The same for a write call, which may also make a file of `fileSize` bytes longer. */
off_t endOfSpaceForWrite(const File *file, off_t offset, off_t fileSize);
/** Whether all blocks of the range are written or preallocated. */
bool isAllocated(const File *file, Range range);
/** Whether a store through a mapping, not yet synced, has dirtied a page of the range for which there is no space. */
bool lacksSpaceForMappedWrites(const File *file, Range range);

void allocateWritten(File *file, Range range);
/** As `fallocate` promises, writes to these blocks never fail for lack of space. */
void preallocate(File *file, Range range);
/** After a truncation or a punched hole. */
void deallocate(File *file, Range range);

#endif
