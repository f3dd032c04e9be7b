// The default CPU limits of a campaign's simulated runs. Stores differ a hundredfold in cost. Pure.

import { median } from '../../../../checkers/median.ts';

/** Even the smallest limit is enough to start a database twice. */
const probe = { share: 1 / 5, minMs: 120_000, maxMs: 300_000 };
const initialTrialMs = 120_000;
const minTrialMs = 30_000;
const minStallCheckMs = 6_000;
/** The median trial is short. A longer one gets a multiple of its limit. */
const [ordinaryLengthMs, maxLengthFactor] = [25_000, 4];

/** A trial that is overdue in its recovery gets this multiple of its limit. It needs a limit too, because stalled nodes may spin. */
export const overdueCpuFactor = 4;

/** A trial of the opening is checked for a stall once it has cost as much as the first trial, and whenever that cost has doubled. */
export function firstStallCheckMs([probeMs = 0]: readonly number[]): number {
  return Math.max(minStallCheckMs, probeMs);
}

export function probeCpuLimitMs(campaignMs: number): number {
  return Math.min(probe.maxMs, Math.max(probe.minMs, probe.share * campaignMs));
}

/** Follows the cost of the runs that have finished, of which the first is the campaign's first trial. */
export function trialCpuLimitMs([probeMs, ...trialsMs]: readonly number[], lengthMs: number): number {
  const factor = Math.min(maxLengthFactor, Math.max(1, Math.round(lengthMs / ordinaryLengthMs)));
  if (probeMs === undefined) return factor * probe.maxMs;
  if (trialsMs.length < 3) return factor * Math.max(initialTrialMs, 5 * probeMs);
  return factor * Math.max(minTrialMs, 5 * median(trialsMs));
}
