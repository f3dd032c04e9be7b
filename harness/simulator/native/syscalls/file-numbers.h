// The device and inode numbers that processes see. The kernel's depend on the host, and on the controller's files.
#ifndef SYSCALLS_FILE_NUMBERS_H
#define SYSCALLS_FILE_NUMBERS_H

#include "cluster/thread.h"

enum { PROC_ROOT = 1 }; // the real inode number of /proc

u64 deviceNumber(const Thread *thread, dev_t device);
u64 fileNumber(const Thread *thread, dev_t device, u64 number);

/** `getdents` and `getdents64`. */
void callListDirectory(Thread *thread);
/** The links in /proc show the inode numbers of sockets and pipes. */
void callReadLink(Thread *thread);

#endif
