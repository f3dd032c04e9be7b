// The executables and libraries of the nodes. They are copied out, because an image's files exist only in the simulation.
#ifndef INSPECTION_PROGRAMS_H
#define INSPECTION_PROGRAMS_H

#include <sys/stat.h>

#include "cluster/thread.h"

/** An executable at one address. */
typedef struct Program {
  int number;
  bool isGo;
  u64 entryPoint;
  struct stat status;
} Program;

/** Journals a `program` event when it sees one for the first time, so call it between events. */
const Program *programOf(Thread *thread);
/** Copies a file once, to `file-NUMBER`. Returns that number, or -1 if the file cannot be read. */
int copyOut(const char *path);

#endif
