// Linux reports a failed writeback once to each open file description that existed at the time, whichever thread or
// process asks (errseq_t).
#ifndef DISK_SYNC_ERRORS_H
#define DISK_SYNC_ERRORS_H

#include "disk/content.h"

/** Stands for the description through which the file was mapped, which `msync` uses. */
enum { MAPPED_DESCRIPTION = -1 };

/** `borrowed` is being mapped. */
void noticeMappedDescription(int borrowed);
/** Gives each open description of the file an error to report. */
void raiseSyncError(File *file);
/** Returns whether the description has an error to report, and clears it. */
bool takeSyncError(File *file, int borrowed);

#endif
