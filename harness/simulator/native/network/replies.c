#include "network/replies.h"

#include <string.h>

#include "support/per-run.h"

// Longer than the interval at which the controller asks, and within the range of ordinary late messages.
#define CAUGHT_DELAY (20 * MILLISECONDS)

static PER_RUN u64 receivers[MAX_MACHINES]; // by sender, one bit for each machine
static PER_RUN const End *caught;

void catchReplies(const Machine *from, const Machine *to) {
  receivers[from->number] |= 1ull << to->number;
}

void stopCatchingReplies(void) {
  memset(receivers, 0, sizeof receivers);
  caught = NULL;
}

u64 delayIfCaught(End *sender) {
  const bool isReply = sender->hasUnansweredData && sender == &sender->connection->ends[SERVER];
  sender->hasUnansweredData = false;
  if (!isReply || (receivers[sender->machine->number] >> sender->peer->machine->number & 1) == 0) return 0;
  caught = sender;
  return CAUGHT_DELAY;
}

void describeCaughtReply(Text *text) {
  if (caught != NULL) appendText(text, "%s %s", caught->machine->name, caught->peer->machine->name);
}
