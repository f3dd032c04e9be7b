// What a power loss does to the unsynced content of a file.
//
// A sector is written as a whole, so each one ends up as it was at some moment since it was last durable. The size of
// the file goes through its values in order, and appended data reaches the disk before the size that covers it.
#ifndef DISK_CONTENT_LOSS_H
#define DISK_CONTENT_LOSS_H

#include "disk/content.h"
#include "support/text.h"

/** Appends a line to `report` if anything was lost. */
void loseContent(const File *file, Text *report);

#endif
