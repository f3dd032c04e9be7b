// A copy of the traffic between nodes, which the controller fetches while the run goes on. Its reader is
// harness/simulator/simulated-tap.ts.
#ifndef NETWORK_TAP_H
#define NETWORK_TAP_H

#include <stddef.h>

#include "cluster/machine.h"
#include "cluster/thread.h"

typedef enum { BYTES_SENT, BYTES_DELIVERED, STREAM_CLOSED, DATAGRAM_SENT, DATAGRAM_DELIVERED, TAP_OVERFLOW } TapEvent;

/** Records until this many bytes are waiting to be fetched. 0 ends the recording. */
void setTapLimit(size_t maxBytes);
/** Sends SIGWINCH to `process` whenever a few megabytes are waiting. */
void setTapListener(Process *process);
/** `number` names one direction of a connection, or a datagram. Only a send has `bytes`, and the listener's `port`. */
void tapTraffic(TapEvent event, const Machine *from, const Machine *to, int port, unsigned number, const void *bytes,
                size_t size);
/** Moves up to `size` bytes of the records to `to`, and returns how many. */
int fetchTapped(char *to, int size);

#endif
