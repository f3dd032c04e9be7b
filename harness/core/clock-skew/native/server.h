// The tracer's control socket: one command and one reply per connection. An address is a path, or @NAME for an abstract socket.
//
//   bump NS | rate FACTOR | strobe DELTA_NS PERIOD_NS DURATION_NS | set SKEW   change the skew; the reply is the new SKEW
//   reset        restores the true time, and releases attached processes
//   read         the reply is how far the processes' clocks are ahead, in nanoseconds
//   attach PID   adds a running process
//   follow       adds the caller

#pragma once

#include <stdbool.h>

enum { MAX_MESSAGE_BYTES = 512 };

// Both functions return a socket, or -1 with errno set.
int listenAt(const char *address);
int connectTo(const char *address);

// Serves until SIGTERM or, if `watchesInput`, until standard input closes. Then releases attached processes.
void serve(int listener, bool watchesInput);

// Returns whether the command succeeded. `reply` is its result or the reason for the failure.
bool sendCommand(int connection, const char *command, char reply[MAX_MESSAGE_BYTES]);
