#include "syscalls/known-streams.h"

#include <string.h>
#include <sys/syscall.h>

#include "scheduler/scheduler.h"

bool isKnownStream(const Thread *thread) {
  return thread->call.rdi < KNOWN_STREAMS && thread->process->knownStreams[thread->call.rdi];
}

void rememberStream(const Thread *thread) {
  if (thread->call.rdi < KNOWN_STREAMS) thread->process->knownStreams[thread->call.rdi] = true;
}

void forgetStreams(Process *process) {
  memset(process->knownStreams, 0, sizeof process->knownStreams);
}

// In both, the kernel does the call before another thread can use the descriptor, which would be remembered again.

void callClose(Thread *thread) {
  const Registers *call = &thread->call;
  const uint32_t descriptor = (uint32_t)(call->orig_rax == SYS_close ? call->rdi : call->rsi);
  if (call->orig_rax == SYS_close_range)
    forgetStreams(thread->process);
  else if (descriptor < KNOWN_STREAMS)
    thread->process->knownStreams[descriptor] = false;
  pinned = thread;
}

void callSetBlocking(Thread *thread) {
  for (int i = 0; i < threadCount; i++) forgetStreams(threads[i]->process);
  pinned = thread;
}
