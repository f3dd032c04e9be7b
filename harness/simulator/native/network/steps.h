// Tells the controller when a node takes a step that it seldom takes. A step ends with a message to a peer. Its kind is made of the
// rough sizes of that message and of the last one from the peer, the disk calls in between, and whether the link had been quiet. No
// content is read, and nodes cannot notice any of this.
//
// Each step advances a clock by the mean time between the steps of its kind, divided by the number of kinds. On average, that clock
// keeps pace with virtual time. But it spends as much of it on votes as on heartbeats, so an alarm on it hits all kinds equally often.
#ifndef NETWORK_STEPS_H
#define NETWORK_STEPS_H

#include "cluster/thread.h"
#include "support/text.h"

/** Counts the steps between these machines, one bit for each. A link is quiet after `quietTime`. The alarm sends SIGWINCH to `listener`. */
void watchSteps(u64 watched, u64 quietTime, Process *listener);
/** Replaces any earlier alarm. */
void setStepAlarm(u64 delay);
/** Likewise, but it goes off as this machine next changes its disk. */
void setDiskAlarm(const Machine *machine);
/** Call this once a node's system call has been counted. */
void checkDiskAlarm(void);
void noteStep(const Machine *from, const Machine *to, size_t size);
void noteReceipt(const Machine *from, const Machine *to, size_t size);
/** The sender and the receiver of the step that set off the alarm, and whether it left data unsynced; nothing if the alarm is pending. */
void describeAlarmStep(Text *text);

#endif
