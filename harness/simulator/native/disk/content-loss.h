// Models what a power loss does to a file's unsynced content.
//
// Sector writes are atomic, so each sector ends up in a state that it had at some point since it was last durable. Size
// changes reach the disk in order, and appended data reaches it before the size that covers it.
#ifndef DISK_CONTENT_LOSS_H
#define DISK_CONTENT_LOSS_H

#include "disk/content.h"
#include "support/text.h"

/** Appends a line to `report` if anything was lost. */
void loseContent(const File *file, Text *report);

#endif
