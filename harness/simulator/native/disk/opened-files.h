// Sorts the files that a node opens for writing: those on its disk are tracked, and the others are remembered, because
// no disk fault can reach them.
#ifndef DISK_OPENED_FILES_H
#define DISK_OPENED_FILES_H

#include "cluster/thread.h"
#include "disk/content.h"
#include "support/text.h"

/** `descriptor` is the simulator's, and may be invalid. Returns the file if the thread's disk tracks it. */
File *noticeWritableFile(const Thread *thread, int descriptor);
/** Appends a JSON string on its own line for each file outside the disk that is mapped or was written after `time`. */
void listSparedFiles(const Disk *disk, u64 time, Text *text);

#endif
