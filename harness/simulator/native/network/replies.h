// Catches replies on their way, so that a link fault can strike after a request was served and before its sender knows.
#ifndef NETWORK_REPLIES_H
#define NETWORK_REPLIES_H

#include "network/connection.h"
#include "support/text.h"

/** From now on, replies on this link arrive late enough for the controller to act first. */
void catchReplies(const Machine *from, const Machine *to);
void stopCatchingReplies(void);
/** Call this for all data that is sent. Returns its extra delay. A reply is the first data that a server sends after receiving some. */
u64 delayIfCaught(End *sender);
/** Appends `FROM TO` if a reply has been caught. */
void describeCaughtReply(Text *text);

#endif
