// Describes the violation of a watch, with the data for its diagram: the changes that were written beside those that were delivered.

import type { WatchEvidence, WatchRow } from '../../../counterexample.ts';
import { firstIndex } from '../../../first-index.ts';
import type { Sighting } from '../facts/sightings.ts';
import type { KvWatch, WatchEvent, WatchMessage } from '../specification/kv-history.ts';
import type { KnownChange } from './change-log.ts';
import type { Finding, Findings } from './findings.ts';

const guarantees = {
  unexpected: ['unexpected event', 'a watch delivers only events of keys with its prefix'],
  unordered: ['watch out of order', 'a watch delivers events and progress in the order of their revisions'],
  duplicated: ['duplicate event', 'a watch delivers each event once'],
  missed: [
    'missed event',
    'a watch delivers every event from its start revision on, unless it reports a compaction',
  ],
  split: ['split revision', 'the events of one revision arrive in one response'],
  early: ['event before the start', 'a watch delivers no event from before its start revision'],
  overtaken: [
    'premature progress notification',
    'a progress notification means that all events up to its revision were delivered',
  ],
  unseen: ['undelivered event', 'once all faults are healed, a watch must catch up'],
} as const;

export type WatchViolation = keyof typeof guarantees;

/** An event or a progress notification, in the order in which the watch received them. */
export interface Delivery {
  readonly message: WatchMessage;
  readonly revision: number;
  /** Undefined for a progress notification. */
  readonly event: WatchEvent | undefined;
}

export interface WatchFault {
  readonly kind: WatchViolation;
  /** What the watch did, as a clause that follows its name. */
  readonly clause: string;
  /** The index of the delivery that shows the violation; the number of deliveries if none does. */
  readonly at: number;
  /** The change that was never delivered. `near`: where it belongs among the revisions. */
  readonly missing?: { readonly change: Sighting; readonly near: number };
  /** Other operations to show. */
  readonly others: readonly (number | undefined)[];
}

/** The number of rows on each side of the violation. */
const context = 3;

export function watchFinding(
  watch: KvWatch,
  deliveries: readonly Delivery[],
  written: readonly KnownChange[],
  fault: WatchFault,
  found: Findings,
): Finding {
  const { kind, clause, at, missing, others } = fault;
  const [title, guarantee] = guarantees[kind];
  const delivery = deliveries[at];
  const culprit = delivery?.message.id ?? watch.lastPoll ?? watch.id;
  const from = watch.from === undefined ? '' : ` from revision ${found.revision(watch.from)}`;
  const change = missing?.change ?? delivery?.event;
  const isRepeat = kind === 'duplicated';
  return {
    shape: missing !== undefined ? 'lost-element' : isRepeat ? 'appended-twice' : 'out-of-order',
    title,
    happened: `a watch of ${watch.prefix}*${from} at ${found.actor(culprit)} ${clause}`,
    because: [guarantee],
    operations: [...others, watch.id, culprit],
    element:
      change === undefined
        ? `progress to revision ${found.revision(delivery?.revision ?? 0)}`
        : found.change(change),
    fault:
      missing !== undefined
        ? 'lost'
        : isRepeat
          ? 'duplicated'
          : kind === 'early' || kind === 'unexpected'
            ? 'unexpected'
            : 'out-of-order',
    watch: evidenceOf(watch, deliveries, written, fault, found),
  };
}

function evidenceOf(
  { prefix, from }: KvWatch,
  deliveries: readonly Delivery[],
  written: readonly KnownChange[],
  { kind, at, missing }: WatchFault,
  found: Findings,
): WatchEvidence {
  const row = ({ key, isDelete, revision }: Sighting): WatchRow => ({
    ...(revision !== undefined && { revision: found.revision(revision) }),
    type: isDelete ? 'delete' : 'put',
    key,
  });
  const first = Math.max(0, at - context);
  const shown = deliveries.slice(first, at + context);
  const indexOf = (revision: number): number =>
    firstIndex(written.length, (i) => (written[i] as KnownChange).revision >= revision);
  // The changes that are drawn: those behind the deliveries, and the one that is missing.
  const rows = new Map<string, readonly [number, WatchRow]>();
  const add = (change: Sighting, place: number, isWrong: boolean): void =>
    void rows.set(`${change.revision} ${change.key}`, [
      place,
      { ...row(change), ...(isWrong && { isWrong }) },
    ]);
  for (const { event } of shown) {
    for (
      let i = indexOf(event?.revision ?? Infinity);
      written[i] !== undefined && written[i]?.revision === event?.revision;
      i++
    )
      if (written[i]?.key === event?.key) add(written[i] as KnownChange, event?.revision as number, false);
  }
  if (missing !== undefined) add(missing.change, missing.near, true);
  return {
    prefix,
    ...(from !== undefined && { from: found.revision(from) }),
    problem: kind,
    written: [...rows.values()].sort(([a], [b]) => a - b).map(([, each]) => each),
    delivered: shown.map(({ event, revision }, i) => ({
      ...(event === undefined
        ? { revision: found.revision(revision), type: 'progress' as const }
        : row(event)),
      ...(first + i === at && (missing === undefined || kind === 'overtaken') && { isWrong: true }),
    })),
  };
}
