// How much an item of a checklist rests on: a count with its unit, their sums, and their words. Pure.

import { plural } from './plural.ts';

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
}

/** For a goal that a run meets as a whole, and for a run that did not record a finer count. */
export const oneRun: ItemEvidence = { count: 1, unit: 'runs' };

/** For a failure that is accepted or excused. It does not fail its run, and shows nothing either. */
export const noEvidence: ItemEvidence = { count: 0, unit: 'runs' };

/** The sum in the finest unit that has a count. Runs of different versions may count the same goal in different units. */
export function sumOfEvidence(all: readonly ItemEvidence[]): ItemEvidence {
  const sums = evidenceUnits.flatMap((unit) => {
    const alike = all.filter((each) => each.unit === unit);
    return alike.length === 0 ? [] : { count: alike.reduce((sum, { count }) => sum + count, 0), unit };
  });
  return sums.find(({ count }) => count > 0) ?? sums[0] ?? noEvidence;
}

/** Such as `12 restarts survived`, or `no faults were seen`. */
export function evidenceText({ count, unit }: ItemEvidence): string {
  const [noun, outcome] = unitWords[unit];
  if (count > 0) return `${plural(count, noun)} ${outcome}`;
  // Restarts in a cluster that then stalled do not count.
  if (unit === 'restarts') return 'no node was seen to survive a restart';
  return unit === 'runs' ? 'it held in no run' : `no ${noun}s were seen`;
}
