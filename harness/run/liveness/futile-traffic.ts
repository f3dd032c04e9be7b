// Tells a follower that is stuck in a loop with its leader from one that waits for a timer, by the bytes that it is sent in vain.

import type { RaftEvent } from '../../../checkers/raft/events.ts';
import { nanosPerMs } from '../../core/time/clock.ts';

/** What a node has been sent since it last advanced. */
export interface FutileTraffic {
  /** 0 if the messages come from files. */
  readonly sentBytes: number;
  /** Those after which it went on to refuse entries. The chunks of one transfer count once. */
  readonly snapshots: number;
  /** Those that came faster than any leader sends heartbeats. */
  readonly refusals: number;
}

/** Twenty times what a test with large values writes. */
const maxFutileBytes = 100e6;
/** A loop of small messages has no more bytes than heartbeats do, so each of its rounds counts as this many. */
const minBytesOf = { snapshot: 5e6, refusal: 16e3 };
/** Bytes use up the final timeout as time does, since a fast loop would take minutes of CPU time to reach its end. */
const bytesPerMs = 16e3;
const minHeartbeatMs = 8;

interface Wait {
  readonly owed: number;
  readonly waitedMs: number;
  readonly finalTimeoutMs: number;
}

/** A correct leader may also resend for a while, as when its follower is busy with the first copy, so it gets one final timeout. */
export function isLoop(traffic: FutileTraffic, { owed, waitedMs, finalTimeoutMs }: Wait): boolean {
  const { sentBytes, snapshots, refusals } = traffic;
  // A correct leader may go back through its whole log, one entry at a time.
  const needlessRefusals = refusals - 2 * owed;
  const bytes = Math.max(sentBytes, snapshots * minBytesOf.snapshot, needlessRefusals * minBytesOf.refusal);
  return bytes >= maxFutileBytes && Math.max(waitedMs, sentBytes / bytesPerMs) >= finalTimeoutMs;
}

export function futileRounds(
  events: Iterable<RaftEvent>,
  node: string,
  since: number,
): Omit<FutileTraffic, 'sentBytes'> {
  const rounds = { snapshots: 0, refusals: 0 };
  let hasSnapshot = false;
  let refusedAt = -Infinity;
  for (const event of events) {
    if (event.kind === 'start' || event.node !== node || event.time < since) continue;
    const { kind, message, time } = event;
    if (kind === 'receive' && message.type === 'snapshot') hasSnapshot = true;
    if (kind !== 'send' || message.type !== 'append-reply' || message.success !== false) continue;
    if (hasSnapshot) rounds.snapshots++;
    if (time - refusedAt < minHeartbeatMs * nanosPerMs) rounds.refusals++;
    hasSnapshot = false;
    refusedAt = time;
  }
  return rounds;
}
