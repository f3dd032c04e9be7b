// x86-64 has older forms of many system calls, which arm64 lacks. Handlers see only the form that both have.
#ifndef ARCH_LEGACY_CALLS_H
#define ARCH_LEGACY_CALLS_H

#include <sys/syscall.h>

#include "arch/arch.h"

// These waits take their timeouts in other units than their successors, so handlers tell them apart. Where they do not
// exist, their numbers match no call.
#ifndef SYS_poll
enum { SYS_poll = -2, SYS_select = -3, SYS_epoll_wait = -4 };
#endif

/** Maps a call that takes a path to its `…at` form, and returns any other call unchanged. */
SystemCall modernForm(SystemCall call);

#endif
