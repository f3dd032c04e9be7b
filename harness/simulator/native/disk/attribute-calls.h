// Calls that change a file's attributes. The kernel executes them; afterwards they are recorded in the file's times.
#ifndef DISK_ATTRIBUTE_CALLS_H
#define DISK_ATTRIBUTE_CALLS_H

#include "cluster/thread.h"

/** `chmod`, `chown`, `setxattr` and `removexattr`, in all their forms. */
void callSetAttribute(Thread *thread);
/** `utime`, `utimes`, `futimesat` and `utimensat`. */
void callSetTimes(Thread *thread);

#endif
