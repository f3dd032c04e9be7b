#include "network/socket-renewal.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "blocking/known-streams.h"
#include "support/fail.h"
#include "support/posix.h"
#include "tracing/tracee.h"

enum { MAX_REGISTRATIONS = 8 };

typedef struct {
  int epoll;
  struct epoll_event event;
} Registration;

static bool findRegistration(const Thread *thread, int epoll, int descriptor, struct epoll_event *event) {
  char text[256];
  snprintf(text, sizeof text, "/proc/%d/fdinfo/%d", thread->tid, epoll);
  FILE *info = fopen(text, "re");
  int target = -1;
  unsigned events = 0;
  unsigned long long data = 0;
  while (info != NULL && target != descriptor && fgets(text, sizeof text, info) != NULL)
    sscanf(text, "tfd: %d events: %x data: %llx", &target, &events, &data);
  if (info != NULL) fclose(info);
  *event = (struct epoll_event){.events = events, .data.u64 = data};
  return target == descriptor;
}

static int findRegistrations(const Thread *thread, int descriptor, Registration found[MAX_REGISTRATIONS]) {
  char path[64], target[64];
  int count = 0;
  snprintf(path, sizeof path, "/proc/%d/fd", thread->tid);
  DIR *descriptors = opendir(path);
  if (descriptors == NULL) return 0;
  for (const struct dirent *entry; count < MAX_REGISTRATIONS && (entry = readdir(descriptors)) != NULL;) {
    const int epoll = found[count].epoll = atoi(entry->d_name);
    snprintf(path, sizeof path, "/proc/%d/fd/%d", thread->tid, epoll);
    if (entry->d_name[0] == '.' || !readLink(path, target, sizeof target)) continue;
    if (strcmp(target, "anon_inode:[eventpoll]") == 0)
      count += findRegistration(thread, epoll, descriptor, &found[count].event);
  }
  closedir(descriptors);
  return count;
}

/** Returns false if the process has no descriptor left. */
static bool replaceDescriptor(const Injection *injection, u64 descriptor) {
  const long fresh = injectCall(injection, SYS_socket, AF_UNIX, SOCK_STREAM, 0, 0, 0, 0);
  if (fresh < 0) return false;
  const long flags = injectCall(injection, SYS_fcntl, descriptor, F_GETFD, 0, 0, 0, 0);
  injectCall(injection, SYS_dup3, (u64)fresh, descriptor, (flags & FD_CLOEXEC) != 0 ? O_CLOEXEC : 0, 0, 0, 0);
  injectCall(injection, SYS_close, (u64)fresh, 0, 0, 0, 0, 0);
  return true;
}

void renewSocket(Thread *thread, const Socket *socket, int borrowed) {
  ARGUMENTS(thread, descriptor);
  Registration registrations[MAX_REGISTRATIONS];
  const int registrationCount = findRegistrations(thread, (int)args.descriptor, registrations);
  const Injection injection = beginInjectionInCall(thread);
  if (!replaceDescriptor(&injection, args.descriptor))
    fail("%s has no free file descriptor to reconnect", programName(thread));
  for (int i = 0; i < registrationCount; i++) {
    const u64 event = scratchMemory(thread, &registrations[i].event, sizeof registrations[i].event);
    injectCall(&injection, SYS_epoll_ctl, (u64)registrations[i].epoll, EPOLL_CTL_ADD, args.descriptor, event, 0, 0);
  }
  endInjectionAndRepeat(&injection);
  forgetStreams(thread->process);
  CLOSED_AT_END fresh = borrowDescriptor(thread, (int)args.descriptor);
  fcntl(fresh, F_SETFL, fcntl(borrowed, F_GETFL));
  copyTimeouts(borrowed, fresh);
  dup3(fresh, borrowed, O_CLOEXEC); // closes the old socket, which frees its address
  Socket *renewed = addSocket(fresh, socket);
  renewed->requested = socket->requested;
  renewed->isBound = socket->isBound && bindSocket(thread->process->machine, renewed, fresh, socket->requested) == 0;
}
