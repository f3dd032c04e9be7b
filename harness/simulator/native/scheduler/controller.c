#include "scheduler/controller.h"

#include "blocking/busy-threads.h"
#include "blocking/parking.h"
#include "blocking/poll.h"
#include "network/tcp.h"

static bool isReady(const Thread *thread) {
  return isOnController(thread) && canRun(thread);
}

/**
 * Older threads come first. A runtime starts its garbage collector's threads before those that do I/O, so a collection
 * does not change the order in which I/O completes.
 */
static Thread *choose(Thread *last) {
  int first = 0;
  if (last != NULL && isReady(last) && !last->yields) return last;
  if (last != NULL && last->yields) {
    last->yields = false;
    while (first < threadCount && threads[first++] != last) continue;
  }
  for (int i = 0; i < threadCount; i++)
    if (isReady(threads[(first + i) % threadCount])) return threads[(first + i) % threadCount];
  return NULL;
}

Thread *nextControllerThread(Thread *last) {
  Thread *next = choose(last);
  if (next != NULL) return next;
  wakeDueThreads(CONTROLLER);
  checkDescriptors(CONTROLLER);
  if ((next = choose(NULL)) != NULL) return next;
  // Messages leave together at the end, so that the order of the writes does not matter.
  if (collectMessages(CONTROLLER)) checkDescriptors(CONTROLLER);
  return choose(NULL);
}

u64 nextControllerMoment(void) {
  return nextDeadline(CONTROLLER);
}

bool canOtherControllerThreadRun(const Thread *thread) {
  for (int i = 0; i < threadCount; i++)
    if (threads[i] != thread && isReady(threads[i])) return true;
  return false;
}
