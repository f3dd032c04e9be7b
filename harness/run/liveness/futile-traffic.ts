// Tells a follower that is stuck in a loop with its leader from one that waits for a timer, by the bytes that it is sent in vain.

import type { RaftEvent, RaftRecording } from '../../../checkers/raft/events.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { overflow } from '../../core/traffic-tap.ts';
import { maxRecordedItems } from '../raft/message-source.ts';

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
/** Allows for four characters per byte, as in a JSON array, and for a transfer that starts over once. */
const maxCopies = 8;
const minHeartbeatMs = 8;
const maxResentEntries = maxRecordedItems / 4;

interface Wait {
  readonly owed: number;
  readonly waitedMs: number;
  readonly finalTimeoutMs: number;
}

/** A correct leader may also resend for a while, as when its follower is busy with the first copy, so it gets one final timeout. */
export function isLoop(traffic: FutileTraffic, { owed, waitedMs, finalTimeoutMs }: Wait): boolean {
  const { snapshots, refusals } = traffic;
  // A correct leader may go back through its whole log, one entry at a time.
  const needlessRefusals = refusals - 2 * owed;
  const bytes = Math.max(snapshots * minBytesOf.snapshot, needlessRefusals * minBytesOf.refusal);
  return bytes >= maxFutileBytes && waitedMs >= finalTimeoutMs;
}

/** Bytes alone may belong to one slow transfer, so they must far exceed the data that there is to transfer. */
export function isFlood(sentBytes: number, finalTimeoutMs: number, dataBytes: () => number): boolean {
  if (sentBytes < Math.max(maxFutileBytes, finalTimeoutMs * bytesPerMs)) return false;
  return sentBytes >= maxCopies * dataBytes();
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

/** A long run reaches the recording's limit at any moment. A loop overflows the tap, or fills the recording with one node's backlog. */
export function isCutOffByLoop({ events, cutOffReason }: RaftRecording): boolean {
  if (cutOffReason === undefined) return false;
  return cutOffReason === overflow.reason || resentEntries(events) >= maxResentEntries;
}

/** The most entries that a node has received in its last appends, as far as those begin at the same index. */
function resentEntries(events: Iterable<RaftEvent>): number {
  const byNode = new Map<string, { readonly index: number; readonly entries: number }>();
  for (const event of events) {
    if (event.kind !== 'receive' || event.message.type !== 'append') continue;
    const { prev, entries } = event.message;
    if (prev === undefined || entries.length === 0) continue;
    const last = byNode.get(event.node);
    const earlier = last?.index === prev.index ? last.entries : 0;
    byNode.set(event.node, { index: prev.index, entries: earlier + entries.length });
  }
  return Math.max(0, ...[...byNode.values()].map(({ entries }) => entries));
}
