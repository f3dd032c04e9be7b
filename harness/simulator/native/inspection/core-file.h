// Writes an ELF core file of a stopped process, which debuggers can open.
#ifndef INSPECTION_CORE_FILE_H
#define INSPECTION_CORE_FILE_H

#include "cluster/thread.h"

/** A line of /proc/PID/maps. */
typedef struct {
  u64 start, end, offset;
  bool isReadable, isWritable, isCode, isShared;
  char *path; // empty for anonymous memory
} Mapping;

typedef struct {
  Mapping *all;
  int count;
} Mappings;

Mappings readMappings(const Thread *thread);
void freeMappings(Mappings *mappings);

/** `thread` comes first in the file. Unless `isComplete`, the file has only this thread and its stack. */
void writeCore(int file, const Thread *thread, const Mappings *mappings, bool isComplete);

#endif
