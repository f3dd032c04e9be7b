// The socket options that a process may use. Others fail, since ignoring an option would change what a program does.
#ifndef NETWORK_KNOWN_OPTIONS_H
#define NETWORK_KNOWN_OPTIONS_H

#include "network/socket.h"

/** Whether the simulator models the option with this value, or behaves as Linux can with it. */
bool canSetOption(const SocketOption *option);
bool canGetOption(int level, int name);

#endif
