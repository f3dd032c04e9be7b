// What the controller has decided for a message, at the moment at which it left (cluster/moments.h).
#ifndef NETWORK_FATES_H
#define NETWORK_FATES_H

#include "cluster/machine.h"

/** The first member of a message or a datagram. */
typedef struct Fate {
  void (*arrive)(void *subject, u64 detail); // gets the message
  const Machine *from, *to;
  u64 sentAt;
  struct Fate *earlier; // the message before it on its connection that has yet to be delivered
  bool isThrough;       // a later cut does not stop it
  bool isUnsent;        // a crash or a pause of its sender stops it
  bool isHeld, isWaiting;
} Fate;

/** Notes the moment of a message between machines. `fate` is NULL if it is lost at once. */
void noteMessage(const Machine *from, const Machine *to, Fate *fate, size_t size, bool isResponse);
/** The earlier messages of its connection get through too, since it cannot overtake them. */
void letThrough(Fate *fate);
/** Returns the number by which to release it. */
int holdMessage(Fate *fate);
/** Returns false if no message is held under this number. */
bool releaseMessage(int number);
/** Call this as the message is due. If it returns true, `arrive` is called again later. */
bool isPutOff(Fate *fate);
/** Whether its sender has crashed before it counted as sent. */
bool isLostInCrash(const Fate *fate);

#endif
