#include "blocking/futex.h"

#include <errno.h>
#include <linux/futex.h>
#include <stdio.h>
#include <string.h>

#include "blocking/parking.h"
#include "blocking/waits.h"
#include "tracing/tracee.h"
#include "tracing/unsupported.h"

enum { PAGE = 4096, CACHED_PAGES = 4096 };

/** Caches what backs a process's page, since looking it up in /proc is slow. */
typedef struct {
  int process; // its number plus 1; 0: empty
  u64 page, space, offset;
} SharedPage;
static SharedPage cache[CACHED_PAGES];

FutexKey privateFutex(const Thread *thread, u64 address) {
  return (FutexKey){(u64)thread->process->number, address};
}

void forgetSharedPages(void) {
  memset(cache, 0, sizeof cache);
}

static void findSharedPage(const Thread *thread, u64 address, SharedPage *page) {
  char path[64], line[512], rights[8];
  snprintf(path, sizeof path, "/proc/%d/maps", thread->tid);
  FILE *maps = fopen(path, "re");
  if (maps == NULL) return;
  unsigned long start, end, offset, inode;
  unsigned major, minor;
  while (fgets(line, sizeof line, maps) != NULL) {
    if (sscanf(line, "%lx-%lx %7s %lx %x:%x %lu", &start, &end, rights, &offset, &major, &minor, &inode) != 7) continue;
    if (address < start || address >= end) continue;
    if (rights[3] == 's') {
      // System V segments of different machines have the same inode numbers.
      page->space = 1ull << 63 | (u64)thread->process->machine->number << 56 | (u64)(minor & 0xffff) << 40 | inode;
      page->offset = offset + (address - start) / PAGE * PAGE;
    }
    break;
  }
  fclose(maps);
}

static FutexKey keyOf(const Thread *thread, u64 address) {
  ARGUMENTS(thread, futex, operation);
  if ((args.operation & FUTEX_PRIVATE_FLAG) != 0) return privateFutex(thread, address);
  const int process = thread->process->number + 1;
  const u64 number = address / PAGE;
  SharedPage *page = &cache[(number * 31 + (u64)process) % CACHED_PAGES];
  if (page->page != number || page->process != process) {
    *page = (SharedPage){.process = process, .page = number};
    findSharedPage(thread, address, page);
  }
  if (page->space == 0) return privateFutex(thread, address);
  return (FutexKey){page->space, page->offset + address % PAGE};
}

static bool waitsFor(const Thread *thread, FutexKey key) {
  return thread->state == ON_FUTEX && thread->futex.address == key.address && thread->futex.space == key.space;
}

static Thread *firstWaiter(FutexKey key, uint32_t bits) {
  Thread *first = NULL;
  for (int i = 0; i < threadCount; i++) {
    Thread *thread = threads[i];
    if (!waitsFor(thread, key) || (thread->futexBits & bits) == 0) continue;
    if (first == NULL || thread->waitOrder < first->waitOrder) first = thread;
  }
  return first;
}

int wakeFutex(FutexKey key, int count, uint32_t bits) {
  int woken = 0;
  for (Thread *thread; woken < count && (thread = firstWaiter(key, bits)) != NULL; woken++) wake(thread, 0);
  return woken;
}

void wakeHeirs(const Thread *owner) {
  for (int i = 0; i < threadCount; i++) {
    Thread *thread = threads[i];
    if (thread->state != ON_FUTEX) continue;
    ARGUMENTS(thread, futex, operation, expected);
    if ((uint32_t)args.expected == (FUTEX_WAITERS | (uint32_t)owner->tid)) wake(thread, 0);
  }
}

static void timeIsUp(Thread *thread) {
  wake(thread, -ETIMEDOUT);
}

static void waitOnFutex(Thread *thread, int operation) {
  ARGUMENTS(thread, futex, operation, expected, timeout, unused, bits);
  int value;
  if (!readMemory(thread, args.futex, &value, sizeof value)) {
    answerCall(thread, -EFAULT);
    return;
  }
  if (value != (int)args.expected) {
    answerCall(thread, -EAGAIN);
    return;
  }
  thread->futex = keyOf(thread, args.futex);
  thread->futexBits = operation == FUTEX_WAIT ? FUTEX_BITSET_MATCH_ANY : (uint32_t)args.bits;
  const int clockId = (args.operation & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  const u64 deadline =
      operation == FUTEX_WAIT ? deadlineAfter(thread, args.timeout) : deadlineAt(thread, clockId, args.timeout);
  park(thread, ON_FUTEX, keptDeadline(thread, deadline), timeIsUp);
}

static void requeueFutex(Thread *thread, int operation) {
  ARGUMENTS(thread, futex, operation, maxWoken, maxMoved, target, expected);
  int value;
  const bool compares = operation == FUTEX_CMP_REQUEUE;
  if (compares && (!readMemory(thread, args.futex, &value, sizeof value) || value != (int)args.expected)) {
    answerCall(thread, -EAGAIN);
    return;
  }
  const FutexKey from = keyOf(thread, args.futex), to = keyOf(thread, args.target);
  int count = wakeFutex(from, (int)args.maxWoken, FUTEX_BITSET_MATCH_ANY);
  const bool isSame = from.space == to.space && from.address == to.address;
  for (int moved = 0; moved < (int)args.maxMoved && !isSame; moved++, count++) {
    Thread *next = firstWaiter(from, FUTEX_BITSET_MATCH_ANY);
    if (next == NULL) break;
    next->futex = to;
  }
  answerCall(thread, count);
}

/** FUTEX_WAKE_OP: modifies a second futex, and wakes its waiters if its old value passes the comparison. */
static void wakeWithOperation(Thread *thread) {
  ARGUMENTS(thread, futex, operation, maxWoken, maxWokenSecond, second, code);
  const uint32_t code = (uint32_t)args.code;
  const int operation = code >> 28 & 7, comparison = code >> 24 & 15;
  int argument = (int)(code << 8) >> 20, old;
  const int compared = (int)(code << 20) >> 20;
  if ((code >> 28 & FUTEX_OP_OPARG_SHIFT) != 0) argument = 1 << (argument & 31);
  if (!readMemory(thread, args.second, &old, sizeof old)) {
    answerCall(thread, -EFAULT);
    return;
  }
  const int results[] = {argument, old + argument, old | argument, old & ~argument, old ^ argument};
  const bool isTrue[] = {old == compared, old != compared, old<compared, old <= compared, old> compared,
                         old >= compared};
  if (operation > FUTEX_OP_XOR || comparison > FUTEX_OP_CMP_GE) {
    answerCall(thread, -ENOSYS);
    return;
  }
  writeMemory(thread, args.second, &results[operation], sizeof old);
  int woken = wakeFutex(keyOf(thread, args.futex), (int)args.maxWoken, FUTEX_BITSET_MATCH_ANY);
  if (isTrue[comparison])
    woken += wakeFutex(keyOf(thread, args.second), (int)args.maxWokenSecond, FUTEX_BITSET_MATCH_ANY);
  answerCall(thread, woken);
}

void callFutex(Thread *thread) {
  ARGUMENTS(thread, futex, operation, maxWoken, timeout, second, bits);
  const int operation = (int)args.operation & FUTEX_CMD_MASK;
  switch (operation) {
    case FUTEX_WAIT:
    case FUTEX_WAIT_BITSET: waitOnFutex(thread, operation); return;
    case FUTEX_WAKE:
      answerCall(thread, wakeFutex(keyOf(thread, args.futex), (int)args.maxWoken, FUTEX_BITSET_MATCH_ANY));
      return;
    case FUTEX_WAKE_BITSET:
      answerCall(thread, wakeFutex(keyOf(thread, args.futex), (int)args.maxWoken, (uint32_t)args.bits));
      return;
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE: requeueFutex(thread, operation); return;
    case FUTEX_WAKE_OP: wakeWithOperation(thread); return;
    default: refuseUnsupported(thread, "futex with priority inheritance", ENOSYS);
  }
}
