// A slow minority does not slow the rest: clients of the other nodes see the same rate and latency as before.

import { roundsOf } from '../fault-rounds.ts';
import { medianOf, quantile } from '../measured-values.ts';
import type { Assessment, ExperimentResult, Guarantee, Round, Speed, Standing } from '../scorecard.ts';
import { medianRange } from '../spread.ts';
import { assessUnmeasured, notTestedText } from './conclusions.ts';

const MAX_SLOWDOWN = 1.3;
const ROUNDS = 7;
const MIN_ROUNDS = 3;
/**
 * 64 kbit/s is less than this load's log entries need. With faster links, some rounds would show no
 * effect.
 */
const slowLinks = { targets: 'follower', bytesPerSecond: 8_000 };
const shortRound = { faultMs: 2_000, healthyMs: 2_000 };
const measures = [
  { label: 'time per successful operation', isSteady: true, of: ({ perSecond }: Speed) => 1 / perSecond },
  { label: 'median latency', isSteady: true, of: ({ p50Ms = NaN }: Speed) => p50Ms },
  // In a short round, a few slow operations determine this percentile.
  { label: '99th percentile', isSteady: false, of: ({ p99Ms = NaN }: Speed) => p99Ms },
];

export const slowMinority: Guarantee = {
  name: 'slow-minority',
  title: 'A slow minority does not slow the rest',
  leftOut: () => 'delayed links and slow CPUs on a minority',
  experiments: (isShort) =>
    (isShort ? ['slow'] : ['slow', 'delay', 'slow-cpu']).map((fault) => ({
      name: `slow-minority-${fault}`,
      // A rate that the clients cannot reach, so each starts its next operation at once.
      config: { nemesis: [fault], rate: 2_000, concurrency: '1n' },
      rounds: () =>
        roundsOf(
          fault,
          Array.from({ length: ROUNDS }, () => (fault === 'slow' ? slowLinks : 'follower')),
          shortRound,
        ),
    })),
  assess: assessSpeed,
};

/** A round without a success counts as one operation that lasted as long as the fault. */
function speedUnderFault({ faulty, interruptionMs }: Round): Speed {
  if (faulty.perSecond > 0) return faulty;
  return { perSecond: 1_000 / interruptionMs, p50Ms: interruptionMs, p99Ms: interruptionMs };
}

function assessSpeed(results: readonly ExperimentResult[]): Assessment {
  const refused = results.filter(({ conclusion }) => conclusion === 'refused');
  const problem = assessUnmeasured(
    refused.length === results.length ? refused : results.filter((each) => !refused.includes(each)),
  );
  if (problem !== undefined) return problem;
  // The guarantee does not cover a slow leader.
  const followers = results.map(({ rounds }) => rounds.filter(({ hitLeader }) => !hitLeader));
  // Check each fault separately, so that a harmless one does not mask another's effect.
  const checked = followers.filter((rounds) => rounds.length >= MIN_ROUNDS).map(compareRounds);
  const worst = (['broken', 'not-shown', 'held'] as const)
    .map((standing) => checked.find((each) => each.standing === standing))
    .find((each) => each !== undefined);
  if (worst === undefined)
    return { standing: 'not-shown', sentence: 'the slow node was the leader in most rounds' };
  const medians = worst.groups.map(({ label, values }) => `${label} ${medianOf(values).toFixed(2)}`);
  const caveat = worst.standing === 'not-shown' ? '. The rounds vary too much for a conclusion' : '';
  const groups = measures.map(({ label }) => ({
    label,
    values: checked.flatMap((each) => each.groups.find((group) => group.label === label)?.values ?? []),
  }));
  return {
    standing: worst.standing,
    sentence: `with a slow follower, compared with the healthy cluster: ${medians.join(', ')} (at most ${MAX_SLOWDOWN})${caveat}${notTestedText(results)}`,
    plot: {
      title: 'Compared with the healthy cluster, by round',
      unit: 'ratio',
      limit: MAX_SLOWDOWN,
      groups,
    },
  };
}

/** Compares rounds that had the same fault. */
function compareRounds(rounds: readonly Round[]) {
  // If the cluster has not recovered from the previous fault, compare with its first healthy
  // period.
  const baseline = rounds.find(({ healthy }) => healthy.perSecond > 0)?.healthy;
  const groups = measures.map(({ label, of }) => ({
    label,
    values: rounds.flatMap((round) => {
      const healthy = round.healthy.perSecond > 0 ? round.healthy : baseline;
      return healthy === undefined ? [] : [of(speedUnderFault(round)) / of(healthy)];
    }),
  }));
  const isHeld = groups.every(({ values }) => medianOf(values) <= MAX_SLOWDOWN);
  // On a busy machine some rounds are slow for other reasons.
  const isBroken = groups.some(({ values }, i) =>
    measures[i]?.isSteady === true
      ? quantile(values, 0.25) > MAX_SLOWDOWN
      : values.length > 0 && medianRange(values, 'ratio').min > MAX_SLOWDOWN,
  );
  const standing: Standing = isHeld ? 'held' : isBroken ? 'broken' : 'not-shown';
  return { groups, standing };
}
