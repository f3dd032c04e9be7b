// Waits until descriptors are ready: poll, select, epoll, and reads and writes that would block.
#ifndef BLOCKING_POLL_H
#define BLOCKING_POLL_H

#include "cluster/thread.h"

/** One borrowed descriptor, which is returned at the end of the wait. */
void watchDescriptor(Thread *thread, int borrowed, short events);
/** `whenReady` runs as soon as a watched descriptor is ready, or at the deadline. */
void waitForDescriptors(Thread *thread, u64 deadline, void (*whenReady)(Thread *, int readyCount));
/** Wakes the party's threads whose descriptors have become ready. */
void checkDescriptors(Party party);
/** For `whenReady`: the kernel does the call, now or at the thread's next turn. */
void callNow(Thread *thread, int readyCount);
/** Like `callNow`, but after the deadline the call returns what it has transferred, or EAGAIN. */
void callUnlessTimedOut(Thread *thread, int readyCount);
/** When a blocking call on this socket gives up. `option`: SO_RCVTIMEO or SO_SNDTIMEO. */
u64 socketDeadline(const Thread *thread, int socket, int option);
/** Polls again when it is the turn of a thread whose descriptors were ready. */
void lookAgain(Thread *thread);

void callPoll(Thread *thread);
void callSelect(Thread *thread);
void callEpollWait(Thread *thread);

#endif
