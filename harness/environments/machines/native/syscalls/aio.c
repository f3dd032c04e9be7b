#include "syscalls/aio.h"

#include <errno.h>
#include <linux/aio_abi.h>
#include <sys/syscall.h>

#include "disk/disk-calls.h"
#include "syscalls/waits.h"
#include "tracing/tracee.h"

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
    if (threads[i]->process == process && threads[i]->state == ASLEEP && threads[i]->call.orig_rax == SYS_io_getevents)
      wakeToRepeat(threads[i]);
}

static void finishChange(Thread *thread, long result) {
  if (result >= 0) endWaits(thread->process);
}

void callIoSubmit(Thread *thread) {
  const Registers *call = &thread->call;
  for (u64 i = 0; i < call->rsi; i++) {
    u64 address;
    struct iocb request;
    if (!readMemory(thread, call->rdx + i * sizeof address, &address, sizeof address) ||
        !readMemory(thread, address, &request, sizeof request))
      return; // the kernel says so
    if (!isSimulated(&request)) {
      answerCall(thread, -EINVAL);
      return;
    }
    beforeSubmittedWrite(thread, &request);
  }
  finishCall(thread, finishChange);
}

void callIoDestroy(Thread *thread) {
  finishCall(thread, finishChange);
}

/** `written`: how many ends the program has already. The kernel reports each only once. */
static void finishGetevents(Thread *thread, long result) {
  if (result > 0) thread->written += (size_t)result;
  if (result >= 0 && thread->written < thread->call.rsi && thread->deadline > now())
    park(thread, ASLEEP, thread->deadline, wakeToRepeat);
  else if (thread->written > 0)
    setResult(thread, (long)thread->written);
}

void callIoGetevents(Thread *thread) {
  static const u64 withoutWaiting[2];
  Registers registers = thread->call;
  const u64 timeout = registers.r8;
  thread->written = isRepeated(thread) ? thread->kept.written : 0;
  registers.rsi = 0;
  registers.rdx -= thread->written;
  registers.r10 += thread->written * sizeof(struct io_event);
  thread->deadline = keptDeadline(thread, timeout == 0 ? FOREVER : deadlineOf(thread, 1, false, timeout));
  registers.r8 = scratchMemory(thread, withoutWaiting, sizeof withoutWaiting);
  changeCall(thread, &registers, finishGetevents);
}
