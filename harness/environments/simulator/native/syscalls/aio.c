#include "syscalls/aio.h"

#include <errno.h>
#include <linux/aio_abi.h>
#include <sys/syscall.h>

#include "blocking/parking.h"
#include "blocking/waits.h"
#include "disk/write-calls.h"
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

static void beginSubmit(Thread *thread) {
  ARGUMENTS(thread, context, count, requests);
  for (u64 i = 0; i < args.count; i++) {
    u64 address;
    struct iocb request;
    if (!readMemory(thread, args.requests + i * sizeof address, &address, sizeof address) ||
        !readMemory(thread, address, &request, sizeof request))
      return; // the kernel reports the error
    if (!isSimulated(&request)) {
      refuseUnsupported(thread, "io_submit of a sync or a poll", EINVAL);
      return;
    }
    trackSubmittedWrite(thread, &request);
  }
  finishCall(thread, finishChange);
}

void callIoSubmit(Thread *thread) {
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
