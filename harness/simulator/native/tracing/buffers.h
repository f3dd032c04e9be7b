// The buffers of a call that reads or writes, whichever form the call has.
#ifndef TRACING_BUFFERS_H
#define TRACING_BUFFERS_H

#include <sys/uio.h>

#include "cluster/thread.h"

/** All pointers are addresses in the process. */
typedef struct {
  bool isVector;
  u64 data, count;                     // a buffer and its size, or `iovec`s and their number
  u64 name, nameSize, nameSizeAddress; // of the peer's socket address; 0: none
  u64 header;                          // a `msghdr`; 0: none
} Buffers;

/** For `read`, `readv`, `recvfrom`, `recvmsg` and their counterparts that write. False: a bad pointer. */
bool buffersOfCall(const Thread *thread, Buffers *buffers);
bool buffersOfHeader(const Thread *thread, u64 header, Buffers *buffers);
/** The call's MSG_… flags; 0 if it has none. */
int messageFlags(const Thread *thread);

size_t totalSize(const Thread *thread, const Buffers *buffers);
/** The contiguous part that begins after `offset` bytes; empty at the end. */
struct iovec partAfter(const Thread *thread, const Buffers *buffers, size_t offset);
bool copyFromBuffers(const Thread *thread, const Buffers *buffers, char *to, size_t size);
bool copyToBuffers(const Thread *thread, const Buffers *buffers, const char *from, size_t size);

#endif
