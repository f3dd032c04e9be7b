// The disk of a machine: what was changed and not synced can be lost. Rules as on ext4: a sync makes the content of its
// file durable, and all earlier changes of names. Of the others, the first few survive, by chance.
#ifndef DISK_DISK_H
#define DISK_DISK_H

#include <sys/types.h>

#include "cluster/machine.h"

typedef struct Disk Disk;

/** From now on, changes are kept until they are synced. All earlier ones are durable. `folder`: files outside are not
 * the machine's. */
void prepareDisk(Machine *machine);
void setDiskFolder(const char *folder);
/** Programs on the machine must have ended. */
void loseUnsynced(Machine *machine);

/** A program of the machine has opened this file for writing. Files that it has only inherited (its log) are not its
 * own. */
void adoptFile(Machine *machine, int descriptor);
/** For a new file. In a container it may have the inode of a removed one, in some runs. */
void forgetFormerFile(const Machine *machine, int descriptor);
bool isOwnFile(const Machine *machine, int descriptor);
/** The next call may change these bytes, and the length. */
void keepContent(Machine *machine, int descriptor, off_t offset, size_t size);
/** The program will write to the file through its memory, which nobody sees: what is in the file stays from now on. */
void noteMapped(Machine *machine, int descriptor);
/** The content is durable now, and all names. `descriptor` -1: of all files. */
void noteSync(Machine *machine, int descriptor);
void noteNamesSynced(Disk *disk);

/** False: the path is not on the machine's disk. */
bool isOnDisk(const Machine *machine, const char *path);
/** There is a new name since the last call. */
void noteCreated(Machine *machine, const char *path);
/** Keeps what lies at `path`, which the next call removes or replaces. */
void keepRemoved(Machine *machine, const char *path);
/** The same for a file that gets the name of another one: both happen, or nothing. */
void keepRenamed(Machine *machine, const char *from, const char *to);
/** The call after `keepRenamed` has failed. */
void forgetRenamed(Machine *machine);

#endif
