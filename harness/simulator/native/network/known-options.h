// The socket options that the simulator models, or that change nothing. The run's summary lists the others that nodes set.
#ifndef NETWORK_KNOWN_OPTIONS_H
#define NETWORK_KNOWN_OPTIONS_H

#include "network/socket.h"

/** UDP_SEGMENT, which some C libraries lack. */
enum { SEGMENT_SIZE = 103 };

/** Whether the simulator models the option with this value, or behaves as Linux can with it. */
bool canSetOption(const SocketOption *option);
/** Whether an option that is not modeled must fail. Others are ignored, since most programs give up if an option fails. */
bool isRefusedOption(int level, int name);

#endif
