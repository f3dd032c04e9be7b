// How much an item of a checklist rests on: a count with its unit, their sums, and their words. Pure.

import { plural } from './plural.ts';
import { durationText } from './time-text.ts';

/** By unit: its noun, and what became of each. */
const unitWords = {
  'checked-operations': ['successful operation', 'checked'],
  'served-operations': ['operation', 'served'],
  'tried-operations': ['operation', 'tried'],
  restarts: ['restart', 'survived'],
  failovers: ['failover', 'completed'],
  faults: ['fault', 'injected'],
  heals: ['fault', 'healed'],
  'log-lines': ['log line', 'searched'],
  samples: ['sample', 'checked'],
  assertions: ['assertion', 'checked'],
  steps: ['step', 'made'],
  checks: ['check', 'passed'],
  cases: ['case', 'checked'],
  runs: ['run', 'completed'],
} as const;

export type EvidenceUnit = keyof typeof unitWords;

export const evidenceUnits = Object.keys(unitWords) as readonly EvidenceUnit[];

export interface ItemEvidence {
  readonly count: number;
  readonly unit: EvidenceUnit;
  /** For heals and failovers: the longest that one of them kept clients waiting for a successful operation. */
  readonly longestMs?: number;
  /** For heals: the longest time without a successful operation or write, with or without an active fault. */
  readonly longestOutageMs?: number;
}

/** For a goal that a run meets as a whole, and for a run that did not record a finer count. */
export const oneRun: ItemEvidence = { count: 1, unit: 'runs' };

/** For a failure that is accepted or excused. It does not fail its run, and shows nothing either. */
export const noEvidence: ItemEvidence = { count: 0, unit: 'runs' };

/** The sum in the finest unit that has a count. Runs of different versions may count the same goal in different units. */
export function sumOfEvidence(all: readonly ItemEvidence[]): ItemEvidence {
  const sums = evidenceUnits.flatMap((unit) => {
    const alike = all.filter((each) => each.unit === unit);
    if (alike.length === 0) return [];
    const count = alike.reduce((sum, each) => sum + each.count, 0);
    return { count, unit, ...longestOf(alike, 'longestMs'), ...longestOf(alike, 'longestOutageMs') };
  });
  return sums.find(({ count }) => count > 0) ?? sums[0] ?? noEvidence;
}

/** Nothing if a run with a count has not measured it, since that run may have taken longer. */
function longestOf(
  all: readonly ItemEvidence[],
  member: 'longestMs' | 'longestOutageMs',
): Partial<ItemEvidence> {
  const times = all.filter(({ count }) => count > 0).map((each) => each[member]);
  if (times.length === 0 || !times.every((ms) => ms !== undefined)) return {};
  return { [member]: times.reduce((longest, ms) => Math.max(longest, ms)) };
}

/** Such as `; longest failover 1.2 s`, to follow a count. Empty if nothing was timed. */
export function longestTimesText({ unit, longestMs, longestOutageMs }: ItemEvidence): string {
  const clause = (what: string, ms: number | undefined): string =>
    ms === undefined ? '' : `; longest ${what} ${durationText(ms * 1e6)}`;
  return (
    clause(unit === 'failovers' ? 'failover' : 'recovery', longestMs) + clause('outage', longestOutageMs)
  );
}

/** Such as `12 restarts survived`, or `no faults were seen`. */
export function evidenceText(evidence: ItemEvidence): string {
  return evidenceCountText(evidence) + longestTimesText(evidence);
}

export function evidenceCountText({ count, unit }: ItemEvidence): string {
  const [noun, outcome] = unitWords[unit];
  if (count > 0) return `${plural(count, noun)} ${outcome}`;
  // Restarts in a cluster that then stalled do not count.
  if (unit === 'restarts') return 'no node was seen to survive a restart';
  return unit === 'runs' ? 'it held in no run' : `no ${noun}s were seen`;
}
