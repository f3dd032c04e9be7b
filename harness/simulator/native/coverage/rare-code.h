// Holds a thread as it enters code that seldom runs, such as an election or the installation of a snapshot. Races there need
// another event within a few instructions, which otherwise never happens, because threads switch only at system calls.
//
// A place is a function, or a kind of line on stdout or stderr, which also works for interpreted and stripped programs. It is
// rare until the nodes have visited it more often than about once a second. That depends on this run alone, so the seed
// determines it.
#ifndef COVERAGE_RARE_CODE_H
#define COVERAGE_RARE_CODE_H

#include "coverage/executables.h"
#include "support/text.h"

/** Returns false if counting has already begun in this run. */
bool beginCountingVisits(void);
/** From now on, the machine's threads are often held this long at rare places; 0 ends that. */
void delayRareCode(const Machine *machine, u64 delay);
/** Briefly holds the thread that reaches the `count`th rare place on these machines, one bit each; 0 ends the wait. */
void catchRareCode(u64 machineSet, unsigned count);

bool isCommonFunction(const LoadedExecutable *loaded, int index);
/** Returns true if the thread is now held. */
bool noticeEntry(Thread *thread, const Entry *entry);
/** Call this before a node's call is handled. */
void noticeOutput(Thread *thread);

/** Appends a JSON array of the holds since the last call: those by `delayRareCode` on this machine, or for NULL the catch. */
void takeHolds(const Machine *machine, Text *text);

#endif
