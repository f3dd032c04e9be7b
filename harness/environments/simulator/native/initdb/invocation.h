// Recognizes a process that has just started PostgreSQL's `initdb` to do nothing but fill one empty directory.
#ifndef INITDB_INVOCATION_H
#define INITDB_INVOCATION_H

#include "cluster/thread.h"
#include "sandbox/process-context.h"

typedef struct {
  pid_t pid;
  Rights rights;
  char program[4096], directory[4096]; // as the process sees them
  char password[1024];
  int passwordSize; // -1: it has no --pwfile
  u64 key;          // a hash of all its inputs, apart from the store's files
} Invocation;

bool runsInitdb(const Thread *thread);
/** Also creates the directory if it is missing. Returns false if `initdb` is to do anything else, or would fail. */
bool readInvocation(const Thread *thread, Invocation *invocation);
/** Runs `work` in a child process with the files and rights of the invocation. It gets the data directory and `other`. */
bool inDataDirectory(const Invocation *invocation, bool (*work)(int directory, int other), int other);

#endif
