#include "blocking/known-streams.h"

#include <string.h>
#include <sys/syscall.h>

#include "blocking/parking.h"
#include "tracing/tracee.h"

bool isKnownStream(const Thread *thread) {
  ARGUMENTS(thread, descriptor);
  return args.descriptor < KNOWN_STREAMS && thread->process->knownStreams[args.descriptor];
}

void rememberStream(const Thread *thread) {
  ARGUMENTS(thread, descriptor);
  if (args.descriptor < KNOWN_STREAMS) thread->process->knownStreams[args.descriptor] = true;
}

void forgetStreams(Process *process) {
  memset(process->knownStreams, 0, sizeof process->knownStreams);
}

// In both, the kernel does the call before another thread can use the descriptor, which would be remembered again.

void callClose(Thread *thread) {
  ARGUMENTS(thread, descriptor, replaced);
  const uint32_t descriptor = (uint32_t)(callNumber(thread) == SYS_close ? args.descriptor : args.replaced);
  if (callNumber(thread) == SYS_close_range)
    forgetStreams(thread->process);
  else if (descriptor < KNOWN_STREAMS)
    thread->process->knownStreams[descriptor] = false;
  pinned = thread;
}

void callSetBlocking(Thread *thread) {
  for (int i = 0; i < threadCount; i++) forgetStreams(threads[i]->process);
  pinned = thread;
}
