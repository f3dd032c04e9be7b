#include "network/fates.h"

#include "blocking/pauses.h"
#include "cluster/events.h"
#include "cluster/moments.h"
#include "disk/disk-calls.h"
#include "network/links.h"
#include "support/fail.h"
#include "support/per-run.h"

#define PAUSE_CHECK (10 * MILLISECONDS)

static PER_RUN Fate **held;
static PER_RUN int heldCount;

void noteMessage(const Machine *from, const Machine *to, Fate *fate, size_t size, bool isResponse) {
  if (from == to || isControllerMachine(from)) return;
  Moment moment = momentOnDisk(isControllerMachine(to) ? REPLY_LEAVES : MESSAGE_LEAVES, from);
  moment.to = to;
  moment.fate = fate;
  moment.size = size;
  moment.isResponse = isResponse;
  moment.isCut = isCut(from, to);
  noteMoment(moment);
}

void letThrough(Fate *fate) {
  if (isCut(fate->from, fate->to)) return;
  fate->isThrough = true;
  for (Fate *before = fate->earlier; before != NULL && !before->isThrough; before = before->earlier)
    before->isThrough = true;
}

int holdMessage(Fate *fate) {
  fate->isHeld = true;
  fate->isUnsent = false;
  held = grow(held, heldCount, sizeof *held);
  held[heldCount] = fate;
  return heldCount++;
}

bool releaseMessage(int number) {
  if (number < 0 || number >= heldCount || held[number] == NULL) return false;
  Fate *fate = held[number];
  held[number] = NULL;
  fate->isHeld = false;
  if (fate->isWaiting) scheduleEvent(now(), fate->arrive, fate, 0);
  return true;
}

bool isPutOff(Fate *fate) {
  fate->isWaiting = fate->isHeld;
  if (fate->isHeld) return true;
  if (!fate->isUnsent || isLostInCrash(fate) || !isPaused(fate->from)) return false;
  scheduleEvent(now() + PAUSE_CHECK, fate->arrive, fate, 0);
  return true;
}

bool isLostInCrash(const Fate *fate) {
  return fate->isUnsent && fate->from->killedAt >= fate->sentAt;
}
