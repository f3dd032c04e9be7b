// The writes that `io_submit` requests.
#ifndef DISK_SUBMITTED_WRITES_H
#define DISK_SUBMITTED_WRITES_H

#include <linux/aio_abi.h>

#include "cluster/thread.h"

typedef struct {
  u64 address; // of the block, in the process
  struct iocb block;
} Request;

/** Reads one of the requests of the thread's call. Returns false after the last one, or for a bad pointer. */
bool readRequest(const Thread *thread, u64 index, Request *request);
bool isWriteRequest(const Request *request);
/** Whether it is a write to the thread's disk that completes only when it is durable. */
bool isSynchronousRequest(const Thread *thread, const Request *request);
/** Call this right before the kernel executes the request. Returns 0, or the result with which a fault makes it fail. */
int trackSubmittedWrite(const Thread *thread, const Request *request);

#endif
