#include "syscalls/aio.h"

#include <errno.h>
#include <linux/aio_abi.h>
#include <stddef.h>
#include <sys/syscall.h>

#include "blocking/parking.h"
#include "blocking/waits.h"
#include "disk/submitted-writes.h"
#include "disk/sync-calls.h"
#include "support/fail.h"
#include "tracing/tracee.h"
#include "tracing/unsupported.h"

static bool isSimulated(const struct iocb *request) {
  switch (request->aio_lio_opcode) {
    case IOCB_CMD_PREAD:
    case IOCB_CMD_PWRITE:
    case IOCB_CMD_PREADV:
    case IOCB_CMD_PWRITEV: return true;
    default: return false; // older kernels refuse the others too
  }
}

static void endWaits(const Process *process) {
  for (int i = 0; i < threadCount; i++)
    if (threads[i]->process == process && threads[i]->state == ASLEEP && callNumber(threads[i]) == SYS_io_getevents)
      wakeToRepeat(threads[i]);
}

static void finishChange(Thread *thread, long result) {
  if (result >= 0) endWaits(thread->process);
}

/** The start of the completion queue, which the kernel maps at the address that identifies the context. */
typedef struct {
  unsigned id, size, head, tail, magic, compatibleFeatures, incompatibleFeatures, headerSize;
} Ring;

typedef struct {
  u64 index; // among the call's requests
  Request request;
  int result;
} Failure;

/** From `beginSubmit` to `finishSubmit`; no other thread runs in between. */
static Failure *failures;
static int failureCount;

static void setSize(const Thread *thread, const Request *request, u64 size) {
  writeMemory(thread, request->address + offsetof(struct iocb, aio_nbytes), &size, sizeof size);
}

/** The kernel has completed the failing requests as empty writes. Their events are among the last in the queue. */
static void finishSubmit(Thread *thread, long submitted) {
  ARGUMENTS(thread, context);
  Ring ring;
  for (const Failure *failure = failures; failure < failures + failureCount; failure++) {
    setSize(thread, &failure->request, failure->request.block.aio_nbytes);
    if ((long)failure->index >= submitted || !readMemory(thread, args.context, &ring, sizeof ring) || ring.size == 0) continue;
    const u64 slot = (ring.tail + ring.size - ((u64)submitted - failure->index)) % ring.size;
    const u64 event = args.context + sizeof ring + slot * sizeof(struct io_event);
    writeMemory(thread, event + offsetof(struct io_event, res), &(int64_t){failure->result}, sizeof(int64_t));
  }
  finishChange(thread, submitted);
}

static void beginSubmit(Thread *thread) {
  Request request;
  for (u64 i = 0; readRequest(thread, i, &request); i++) {
    if (isSimulated(&request.block)) continue;
    refuseUnsupported(thread, "io_submit of a sync or a poll", EINVAL);
    return;
  }
  failureCount = 0;
  for (u64 i = 0; readRequest(thread, i, &request); i++) {
    const int result = trackSubmittedWrite(thread, &request);
    if (result == 0) continue;
    failures = grow(failures, failureCount, sizeof *failures);
    failures[failureCount++] = (Failure){i, request, result};
    setSize(thread, &request, 0);
  }
  finishCall(thread, finishSubmit);
}

/** Requests complete within the call, so a slow disk delays the call itself. */
static bool isDelayed(const Thread *thread) {
  const Disk *disk = thread->process->machine->disk;
  Request request;
  if (disk == NULL || disk->faults.maxSyncTime == 0 || thread->isRepeat) return false;
  for (u64 i = 0; readRequest(thread, i, &request); i++)
    if (isSynchronousRequest(thread, &request)) return true;
  return false;
}

void callIoSubmit(Thread *thread) {
  if (isDelayed(thread))
    waitAsForSync(thread);
  else
    beginCall(thread, beginSubmit);
}

void callIoDestroy(Thread *thread) {
  finishCall(thread, finishChange);
}

/** `written` counts the completions that the process already has. The kernel reports each only once. */
static void finishGetevents(Thread *thread, long result) {
  ARGUMENTS(thread, context, minCount);
  if (result > 0) thread->written += (size_t)result;
  if (result >= 0 && thread->written < args.minCount && thread->deadline > now())
    park(thread, ASLEEP, thread->deadline, wakeToRepeat);
  else if (thread->written > 0)
    setResult(thread, (long)thread->written);
}

void callIoGetevents(Thread *thread) {
  static const u64 withoutWaiting[2];
  ARGUMENTS(thread, context, minCount, maxCount, events, timeout);
  thread->deadline = keptDeadline(thread, deadlineAfter(thread, args.timeout));
  args.minCount = 0;
  args.maxCount -= thread->written;
  args.events += thread->written * sizeof(struct io_event);
  args.timeout = scratchMemory(thread, withoutWaiting, sizeof withoutWaiting);
  changeCall(thread, SYS_io_getevents, args.all, finishGetevents);
}
