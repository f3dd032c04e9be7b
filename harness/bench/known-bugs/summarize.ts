// Sums up the campaigns of several seed ranges: the median CPU time to each bug, here and in a reference build.

import { violationsOf } from '../../campaigns/fuzz/trial-line.ts';
import type { Campaign } from './known-bugs.ts';
import type { CampaignResult } from './run-campaign.ts';

/** One result for each seed range. */
export interface Comparison {
  readonly campaign: Campaign;
  readonly own: readonly CampaignResult[];
  /** Empty without a reference build. */
  readonly reference: readonly CampaignResult[];
}

export function seconds(ms: number): string {
  return `${Math.round(ms / 1000)} s`;
}

/** A miss counts as infinitely long, so the median is finite only if most ranges found the bug. */
function medianCpuMs(results: readonly CampaignResult[], bug: number): number {
  const times = results.map(({ found }) => found.get(bug)?.cpuMs ?? Infinity).sort((a, b) => a - b);
  const middle = (times.length - 1) / 2;
  return ((times[Math.floor(middle)] ?? Infinity) + (times[Math.ceil(middle)] ?? Infinity)) / 2;
}

function outcomeText(results: readonly CampaignResult[], bug: number): string {
  const hits = results.filter(({ found }) => found.has(bug)).length;
  const medianMs = medianCpuMs(results, bug);
  return `in ${hits} of ${results.length}${Number.isFinite(medianMs) ? `, median ${seconds(medianMs)}` : ''}`;
}

export function campaignRows({
  campaign: { name, bugs, isFixed },
  own,
  reference,
}: Comparison): readonly string[] {
  const sum = (of: (result: CampaignResult) => number): number =>
    own.reduce((total, each) => total + of(each), 0);
  const rows = bugs.flatMap(({ number, about }) => {
    const sightings = own.flatMap(({ found }) => found.get(number) ?? []);
    const found = isFixed ? 'FOUND IN A FIXED VERSION' : 'found';
    const outcome =
      sightings.length > 0
        ? `${found} ${outcomeText(own, number)}`
        : isFixed
          ? 'absent, as expected'
          : 'missed';
    const compared = reference.length === 0 ? '' : `; reference: ${outcomeText(reference, number)}`;
    return [
      `  ${String(number).padStart(2)}  ${about.padEnd(66)} ${outcome}${compared}`,
      ...sightings.map(
        ({ seed, cpuMs, run }) => `        seed ${seed} after ${seconds(cpuMs)}: ${run ?? 'not saved'}`,
      ),
    ];
  });
  const others = Map.groupBy(
    own.flatMap((each) => each.others),
    (line) => violationsOf(line)[0]?.signature ?? 'harness failure',
  );
  return [
    `${name}: ${sum(({ trials }) => trials)} trials in ${seconds(sum(({ cpuMs }) => cpuMs))} of CPU time`,
    ...rows,
    ...[...others].map(
      ([title, lines]) =>
        `      other finding (${lines.length}, first with seed ${lines[0]?.seed}): ${title.slice(0, 160)}`,
    ),
  ];
}

/** Empty if only fixed versions ran. */
export function totalRows(comparisons: readonly Comparison[]): readonly string[] {
  const affected = comparisons.filter(({ campaign }) => campaign.isFixed !== true);
  const times = affected.flatMap(({ campaign, own, reference }) =>
    campaign.bugs.map(({ number }) => ({
      ownMs: medianCpuMs(own, number),
      referenceMs: medianCpuMs(reference, number),
    })),
  );
  if (times.length === 0) return [];
  const found = times.filter(({ ownMs }) => Number.isFinite(ownMs));
  const total = `Found ${found.length} of ${times.length}.`;
  if (affected.every(({ reference }) => reference.length === 0)) return [total];
  const foundByReference = times.filter(({ referenceMs }) => Number.isFinite(referenceMs));
  const both = found.filter((each) => foundByReference.includes(each));
  const ratio =
    both.reduce((product, { ownMs, referenceMs }) => (product * ownMs) / referenceMs, 1) ** (1 / both.length);
  return [
    `${total} The reference found ${foundByReference.length}.`,
    ...(both.length === 0
      ? []
      : [
          `CPU time for the ${both.length} that both found: ${ratio.toFixed(2)} times the reference's (geometric mean).`,
        ]),
  ];
}
