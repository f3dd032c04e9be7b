// Recognizes a leader that sends its follower the same message over and over. Such a loop waits for no timer, and simulating the
// full wait for it takes many CPU minutes.

import type { RaftEvent, RaftRecording, Transfer } from '../../../checkers/raft/events.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { overflow } from '../../core/traffic-tap.ts';
import { maxRecordedItems } from '../observers/raft/message-source.ts';

/** How often the follower was sent the same snapshot, or has refused the same append. */
export type RetryLoop = { readonly snapshots: number } | { readonly refusals: number };

const minSnapshots = 100;
const minRefusals = 10_000;
/** A follower that refuses nothing may be installing the first copy. It gets the full wait, unless the copies cost this much. */
const minBytesPerMs = 16e3;
/** No leader sends heartbeats faster than this. */
const minPauseMs = 8;
const maxResentEntries = maxRecordedItems / 4;

export function findRetryLoop(
  events: Iterable<RaftEvent>,
  node: string,
  since: number,
  finalTimeoutMs: number,
): RetryLoop | undefined {
  const snapshots = repeatedSnapshots(transfersOf(events, node, since), finalTimeoutMs * minBytesPerMs);
  if (snapshots >= minSnapshots) return { snapshots };
  const refusals = repeatedRefusals(transfersOf(events, node, since));
  return refusals >= minRefusals ? { refusals } : undefined;
}

function* transfersOf(events: Iterable<RaftEvent>, node: string, since: number): Iterable<Transfer> {
  for (const event of events)
    if (event.kind !== 'start' && event.node === node && event.time >= since) yield event;
}

/** Copies do not count while the follower is silent, since it may be busy with the first one. Nor do those within one streaming call. */
function repeatedSnapshots(transfers: Iterable<Transfer>, minBytes: number): number {
  const copies = new Map<string, number>();
  let [bytes, refusals] = [0, 0];
  let hasAnswered = true;
  let lastCall: string | undefined;
  for (const { kind, message, channel } of transfers) {
    if (kind === 'send') hasAnswered = true;
    if (isRefusal({ kind, message })) refusals++;
    if (kind === 'send' || message.type !== 'snapshot' || message.content === undefined) continue;
    bytes += message.content.bytes;
    const call = message.id === undefined ? undefined : `${channel} ${message.id}`;
    if (hasAnswered && (call === undefined || call !== lastCall)) increment(copies, message.content.hash);
    hasAnswered = false;
    lastCall = call;
  }
  return refusals >= minSnapshots || bytes >= minBytes ? maxCount(copies) : 0;
}

function isRefusal({ kind, message }: Pick<Transfer, 'kind' | 'message'>): boolean {
  return kind === 'send' && message.type === 'append-reply' && message.success === false;
}

/** Only those since the last pause count, because a follower also refuses each heartbeat while it waits for a snapshot. */
function repeatedRefusals(transfers: Iterable<Transfer>): number {
  const byIndex = new Map<number, number>();
  let offeredIndex = 0;
  let refusedAt = -Infinity;
  for (const { kind, message, time } of transfers) {
    if (time - refusedAt >= minPauseMs * nanosPerMs) byIndex.clear();
    if (kind === 'receive' && message.type === 'append') offeredIndex = message.prev?.index ?? 0;
    if (!isRefusal({ kind, message })) continue;
    increment(byIndex, offeredIndex);
    refusedAt = time;
  }
  return maxCount(byIndex);
}

function increment<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

function maxCount(counts: ReadonlyMap<unknown, number>): number {
  return [...counts.values()].reduce((max, count) => Math.max(max, count), 0);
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
