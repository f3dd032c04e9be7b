#include "blocking/poll.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "blocking/busy-threads.h"
#include "blocking/go-runtime.h"
#include "blocking/parking.h"
#include "blocking/signals.h"
#include "blocking/waits.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { MAX_DESCRIPTORS = 65536 }; // the limit that programs start with

void watchDescriptor(Thread *thread, int borrowed, short events) {
  thread->watched = grow(thread->watched, thread->watchedCount, sizeof *thread->watched);
  thread->watched[thread->watchedCount++] = (struct pollfd){borrowed, events, 0};
}

/** A signalfd shows each process its own signals, so the simulator cannot poll it. */
static bool hasSignal(const Thread *thread, int descriptor) {
  char path[64], text[256];
  snprintf(path, sizeof path, "/proc/self/fdinfo/%d", descriptor);
  if (descriptor < 0 || readFile(path, text, sizeof text) < 0) return false;
  const char *mask = strstr(text, "sigmask:");
  return mask != NULL && (strtoull(mask + strlen("sigmask:"), NULL, 16) & pendingSignals(thread)) != 0;
}

/** How many of the watched descriptors are ready. */
static int look(Thread *thread) {
  int ready = poll(thread->watched, (nfds_t)thread->watchedCount, 0);
  if (!thread->process->usesSignalfd || ready < 0) return ready;
  for (int i = 0; i < thread->watchedCount; i++) {
    struct pollfd *each = &thread->watched[i];
    if ((each->events & POLLIN) == 0 || each->revents != 0 || !hasSignal(thread, each->fd)) continue;
    each->revents = POLLIN;
    ready++;
  }
  return ready;
}

/**
 * After a pause, a timeout and data are often both due. Linux reports the data, so a process replies before its timers
 * run.
 */
static void timeIsUp(Thread *thread) {
  const bool mayBeReady = now() > thread->deadline + MILLISECONDS || callNumber(thread) == SYS_epoll_pwait2;
  const int ready = mayBeReady ? look(thread) : 0;
  thread->whenReady(thread, ready > 0 ? ready : 0);
}

void waitForDescriptors(Thread *thread, u64 deadline, void (*whenReady)(Thread *, int)) {
  const u64 until = thread->deadline = keptDeadline(thread, deadline);
  const int ready = look(thread);
  thread->whenReady = whenReady;
  if (ready > 0 || until <= now())
    whenReady(thread, ready > 0 ? ready : 0);
  else
    park(thread, ON_DESCRIPTORS, until, timeIsUp);
}

static bool isWatching(const Thread *thread, Party party) {
  return thread->state == ON_DESCRIPTORS && thread->watchedCount > 0 && !isHeld(thread) && partyOf(thread) == party;
}

// One poll for all threads. Waking one can change what others would find, so each looks again when it is woken.
void checkDescriptors(Party party) {
  static struct pollfd *all;
  static int room;
  int count = 0;
  for (int i = 0; i < threadCount; i++)
    if (isWatching(threads[i], party)) count += threads[i]->watchedCount;
  if (count > room) {
    free(all);
    all = allocate((size_t)(room = count * 2) * sizeof *all);
  }
  count = 0;
  for (int i = 0; i < threadCount; i++) {
    if (!isWatching(threads[i], party)) continue;
    memcpy(all + count, threads[i]->watched, (size_t)threads[i]->watchedCount * sizeof *all);
    count += threads[i]->watchedCount;
  }
  if (count == 0 || poll(all, (nfds_t)count, 0) <= 0) return;
  const struct pollfd *next = all;
  for (int i = 0; i < threadCount; i++) {
    Thread *thread = threads[i];
    if (!isWatching(thread, party)) continue;
    int ready = 0;
    for (int k = 0; k < thread->watchedCount; k++) {
      thread->watched[k].revents = next++->revents;
      ready += thread->watched[k].revents != 0;
    }
    if (ready > 0) thread->whenReady(thread, ready);
  }
}

void callNow(Thread *thread, int readyCount) {
  (void)readyCount;
  thread->state = RUNNABLE;
  thread->looksAgain = thread != running || isResting(thread);
  if (thread->looksAgain) return;
  returnBorrowed(thread);
  pinned = thread;
}

void callUnlessTimedOut(Thread *thread, int readyCount) {
  if (readyCount > 0)
    callNow(thread, readyCount);
  else
    wake(thread, thread->written > 0 ? (long)thread->written : -EAGAIN);
}

u64 socketDeadline(const Thread *thread, int socket, int option) {
  struct timeval timeout = {0, 0};
  socklen_t size = sizeof timeout;
  getsockopt(socket, SOL_SOCKET, option, &timeout, &size);
  const u64 duration = (u64)timeout.tv_sec * SECONDS + (u64)timeout.tv_usec * MICROSECONDS;
  return duration == 0 ? FOREVER : momentAfter(thread->process->machine->clock, duration);
}

void lookAgain(Thread *thread) {
  thread->looksAgain = false;
  if (look(thread) > 0)
    returnBorrowed(thread);
  else
    wakeToRepeat(thread); // after signals that have come since
}

static u64 deadlineInMilliseconds(const Thread *thread, int milliseconds) {
  if (milliseconds < 0) return FOREVER;
  return momentAfter(thread->process->machine->clock, (u64)milliseconds * MILLISECONDS);
}

static void answerPoll(Thread *thread, int readyCount) {
  ARGUMENTS(thread, entries);
  for (int i = 0; i < thread->watchedCount; i++)
    writeMemory(thread, args.entries + (u64)i * 8 + 6, &thread->watched[i].revents, 2);
  wake(thread, readyCount);
}

void callPoll(Thread *thread) {
  ARGUMENTS(thread, entries, count, timeout, signalMask);
  const size_t count = (unsigned)args.count;
  const bool isPpoll = callNumber(thread) == SYS_ppoll;
  if (count > MAX_DESCRIPTORS) return; // the kernel reports the error
  if (isPpoll && (refuseInvalidTime(thread, args.timeout) || isInterruptedWith(thread, args.signalMask))) return;
  struct pollfd *asked = allocate((count + 1) * sizeof *asked);
  const bool isReadable = count == 0 || readMemory(thread, args.entries, asked, count * sizeof *asked);
  bool isClosed = false;
  for (size_t i = 0; i < count && isReadable; i++) {
    watchDescriptor(thread, borrowDescriptor(thread, asked[i].fd), asked[i].events);
    isClosed |= asked[i].fd >= 0 && thread->watched[i].fd < 0;
  }
  free(asked);
  if (!isReadable || isClosed) { // the kernel reports the error without blocking
    returnBorrowed(thread);
    return;
  }
  const u64 deadline =
      isPpoll ? deadlineAfter(thread, args.timeout) : deadlineInMilliseconds(thread, (int)args.timeout);
  waitForDescriptors(thread, deadline, answerPoll);
}

typedef struct {
  unsigned char bits[MAX_DESCRIPTORS / 8];
} Set;
enum { SETS = 3 }; // to read, to write, exceptional conditions

static const short askedEvents[SETS] = {POLLIN, POLLOUT, POLLPRI};
static const short foundEvents[SETS] = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};

static bool has(const Set *set, int descriptor) {
  return (set->bits[descriptor / 8] >> (descriptor % 8) & 1) != 0;
}

/** Linux ignores descriptors beyond the process's table, so a count such as the limit of open files may exceed the sets. */
static int descriptorSlots(const Thread *thread, int count) {
  char path[64], text[1024];
  snprintf(path, sizeof path, "/proc/%d/status", thread->tid);
  const char *line = readFile(path, text, sizeof text) < 0 ? NULL : strstr(text, "FDSize:");
  const int slots = line == NULL ? FD_SETSIZE : atoi(line + strlen("FDSize:"));
  if (count > slots) count = slots;
  return count > MAX_DESCRIPTORS ? MAX_DESCRIPTORS : count;
}

/** Returns the number of descriptors that the sets cover, or a negative error. */
static int readSets(const Thread *thread, Set sets[SETS], u64 addresses[SETS]) {
  ARGUMENTS(thread, count, readable, writable, exceptional);
  const int count = (int)args.count > FD_SETSIZE ? descriptorSlots(thread, (int)args.count) : (int)args.count;
  if (count < 0) return -EINVAL;
  memcpy(addresses, (u64[SETS]){args.readable, args.writable, args.exceptional}, SETS * sizeof *addresses);
  for (int i = 0; i < SETS; i++) {
    memset(sets[i].bits, 0, (size_t)(count + 7) / 8);
    if (addresses[i] != 0 && !readMemory(thread, addresses[i], sets[i].bits, (size_t)(count + 7) / 8)) return -EFAULT;
  }
  return count;
}

/** Linux updates the timeout of `select`. */
static void returnRemainingTime(const Thread *thread) {
  ARGUMENTS(thread, count, readable, writable, exceptional, timeout);
  struct timespec left = timespecOf(thread->deadline > now() ? thread->deadline - now() : 0);
  if (callNumber(thread) == SYS_select) left.tv_nsec /= (long)MICROSECONDS;
  if (args.timeout != 0) writeMemory(thread, args.timeout, &left, sizeof left);
}

static void answerSelect(Thread *thread, int readyCount) {
  (void)readyCount;
  Set asked[SETS], found[SETS];
  u64 addresses[SETS];
  const int count = readSets(thread, asked, addresses);
  if (count < 0) {
    wake(thread, count);
    return;
  }
  for (int i = 0; i < SETS; i++) memset(found[i].bits, 0, (size_t)(count + 7) / 8);
  int bits = 0;
  const struct pollfd *next = thread->watched;
  for (int fd = 0; fd < count && next - thread->watched < thread->watchedCount; fd++) {
    if (!has(&asked[0], fd) && !has(&asked[1], fd) && !has(&asked[2], fd)) continue;
    const short events = next++->revents;
    for (int i = 0; i < SETS; i++) {
      if (!has(&asked[i], fd) || (events & foundEvents[i]) == 0) continue;
      found[i].bits[fd / 8] |= (unsigned char)(1 << (fd % 8));
      bits++;
    }
  }
  for (int i = 0; i < SETS; i++)
    if (addresses[i] != 0) writeMemory(thread, addresses[i], found[i].bits, (size_t)(count + 7) / 8);
  returnRemainingTime(thread);
  wake(thread, bits);
}

void callSelect(Thread *thread) {
  ARGUMENTS(thread, count, readable, writable, exceptional, timeout, signalMask);
  const bool isSelect = callNumber(thread) == SYS_select;
  u64 mask = 0;
  struct timespec time = {0, 0};
  if (args.timeout != 0 && !readMemory(thread, args.timeout, &time, sizeof time)) return; // the kernel reports errors
  if (isSelect) time = (struct timespec){time.tv_sec + time.tv_nsec / 1000000, time.tv_nsec % 1000000 * (long)MICROSECONDS};
  if (!isValidTime(time)) return;
  if (!isSelect && args.signalMask != 0) readMemory(thread, args.signalMask, &mask, sizeof mask);
  if (isInterruptedWith(thread, mask)) return;
  Set sets[SETS];
  u64 addresses[SETS];
  int count = readSets(thread, sets, addresses);
  for (int fd = 0; fd < count; fd++) {
    short events = 0;
    for (int i = 0; i < SETS; i++) events |= has(&sets[i], fd) ? askedEvents[i] : 0;
    if (events == 0) continue;
    const int borrowed = borrowDescriptor(thread, fd);
    if (borrowed < 0) count = -EBADF;
    watchDescriptor(thread, borrowed, events);
  }
  const u64 deadline = args.timeout == 0 ? FOREVER : momentAfter(thread->process->machine->clock, nanosecondsOf(time));
  if (count < 0)
    wake(thread, count);
  else
    waitForDescriptors(thread, deadline, answerSelect);
}

static void waitForEpoll(Thread *thread, void (*whenReady)(Thread *, int)) {
  ARGUMENTS(thread, epoll);
  const int borrowed = borrowDescriptor(thread, (int)args.epoll);
  if (borrowed < 0) {
    wake(thread, -EBADF);
    return;
  }
  watchDescriptor(thread, borrowed, POLLIN);
  thread->whenReady = whenReady;
  park(thread, ON_DESCRIPTORS, thread->deadline, timeIsUp);
}

static void answerEpoll(Thread *thread, int readyCount) {
  if (readyCount > 0)
    callNow(thread, readyCount);
  else
    wake(thread, 0);
}

/** The kernel has ended the call, so that the program has to make it again. */
static void repeatEpoll(Thread *thread, int readyCount) {
  (void)readyCount;
  wakeToRepeat(thread);
}

static void finishEpoll(Thread *thread, long result) {
  if (result == 0 && thread->deadline > now()) waitForEpoll(thread, repeatEpoll);
}

/** A look from outside finds nothing at a descriptor of `signalfd`, and takes its event off the list. */
static void askEpoll(Thread *thread) {
  ARGUMENTS(thread, epoll, events, maxEvents, timeout);
  args.timeout = 0;
  returnBorrowed(thread);
  changeCall(thread, callNumber(thread) == SYS_epoll_wait ? SYS_epoll_wait : SYS_epoll_pwait, args.all, finishEpoll);
  thread->state = RUNNABLE;
}

void callEpollWait(Thread *thread) {
  ARGUMENTS(thread, epoll, events, maxEvents, timeout, signalMask);
  const bool hasTimespec = callNumber(thread) == SYS_epoll_pwait2;
  if (hasTimespec && refuseInvalidTime(thread, args.timeout)) return;
  if ((int)args.maxEvents <= 0 || (hasTimespec && readTimespec(thread, args.timeout) == 0)) return; // the kernel does not wait
  if (callNumber(thread) != SYS_epoll_wait && isInterruptedWith(thread, args.signalMask)) return;
  u64 deadline = hasTimespec ? deadlineAfter(thread, args.timeout)
                             : deadlineInMilliseconds(thread, joinedTimeout(thread, (int)args.timeout));
  // An event loop's timers are due at whole milliseconds. They must fire then, however often the loop woke in between.
  if (isOnController(thread) && !hasTimespec && deadline != FOREVER) deadline -= deadline % MILLISECONDS;
  thread->deadline = keptDeadline(thread, deadline);
  if (thread->process->usesSignalfd) {
    askEpoll(thread);
    return;
  }
  waitForEpoll(thread, answerEpoll);
  // Otherwise the descriptors of all threads are polled next.
  if (thread->watchedCount > 0 && !isOnController(thread) && canAnyNodeRun() && poll(thread->watched, 1, 0) > 0) callNow(thread, 1);
}
