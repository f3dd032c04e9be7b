// A slow minority does not slow the rest: clients of the other nodes see the same rate and latency as before.

import { roundsOf } from '../fault-rounds.ts';
import { medianOf, quantile } from '../measured-values.ts';
import type { Assessment, ExperimentResult, PromiseType, Round, Speed, Standing } from '../scorecard.ts';
import { medianRange } from '../spread.ts';
import { refusals, unmeasuredIn } from './conclusions.ts';

const MOST = 1.3;
const ROUNDS = 7;
const MIN_ROUNDS = 3;
/** 64 kbit a second, which is less than the entries of this load need: with faster links some rounds would show nothing. */
const slowLinks = { targets: 'follower', bytesPerSecond: 8_000 };
const brief = { faultMs: 2_000, healthyMs: 2_000 };
const measures = [
  { label: 'time per successful operation', isSteady: true, of: ({ perSecond }: Speed) => 1 / perSecond },
  { label: 'median latency', isSteady: true, of: ({ p50Ms = NaN }: Speed) => p50Ms },
  // A few slow operations decide it in a short round.
  { label: '99th percentile', isSteady: false, of: ({ p99Ms = NaN }: Speed) => p99Ms },
];

export const slowMinority: PromiseType = {
  name: 'slow-minority',
  title: 'A slow minority does not slow the rest',
  leftOut: () => 'delayed links and slow CPUs on a minority',
  experiments: (isShort) =>
    (isShort ? ['slow'] : ['slow', 'delay', 'slow-cpu']).map((fault) => ({
      name: `slow-minority-${fault}`,
      // More than the clients can do: each starts its next operation at once.
      config: { nemesis: [fault], rate: 2_000, concurrency: '1n' },
      rounds: () =>
        roundsOf(
          fault,
          Array.from({ length: ROUNDS }, () => (fault === 'slow' ? slowLinks : 'follower')),
          brief,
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
  const trouble = unmeasuredIn(
    refused.length === results.length ? refused : results.filter((each) => !refused.includes(each)),
  );
  if (trouble !== undefined) return trouble;
  // A leader is no part of the rest.
  const followers = results.map(({ rounds }) => rounds.filter(({ hitLeader }) => !hitLeader));
  // Check each fault separately, so that a harmless one does not mask another's effect.
  const checked = followers.filter((rounds) => rounds.length >= MIN_ROUNDS).map(compareRounds);
  const worst = (['broken', 'not-shown', 'held'] as const)
    .map((standing) => checked.find((each) => each.standing === standing))
    .find((each) => each !== undefined);
  if (worst === undefined)
    return { standing: 'not-shown', sentence: 'the slow node was the leader in most rounds' };
  const medians = worst.groups.map(({ label, values }) => `${label} ${medianOf(values).toFixed(2)}`);
  const unsure = worst.standing === 'not-shown' ? '. The rounds vary too much for a conclusion' : '';
  const groups = measures.map(({ label }) => ({
    label,
    values: checked.flatMap((each) => each.groups.find((group) => group.label === label)?.values ?? []),
  }));
  return {
    standing: worst.standing,
    sentence: `with a slow follower, compared with the healthy cluster: ${medians.join(', ')} (at most ${MOST})${unsure}${refusals(results)}`,
    plot: { title: 'Compared with the healthy cluster, by round', unit: 'ratio', limit: MOST, groups },
  };
}

/** Compares rounds that had the same fault. */
function compareRounds(rounds: readonly Round[]) {
  // A cluster that is still silent after the fault before is compared with the healthy one at the beginning.
  const baseline = rounds.find(({ healthy }) => healthy.perSecond > 0)?.healthy;
  const groups = measures.map(({ label, of }) => ({
    label,
    values: rounds.flatMap((round) => {
      const healthy = round.healthy.perSecond > 0 ? round.healthy : baseline;
      return healthy === undefined ? [] : [of(speedUnderFault(round)) / of(healthy)];
    }),
  }));
  const isHeld = groups.every(({ values }) => medianOf(values) <= MOST);
  // On a busy machine some rounds are slow for other reasons.
  const isBroken = groups.some(({ values }, i) =>
    measures[i]?.isSteady === true
      ? quantile(values, 0.25) > MOST
      : values.length > 0 && medianRange(values, 'ratio').least > MOST,
  );
  const standing: Standing = isHeld ? 'held' : isBroken ? 'broken' : 'not-shown';
  return { groups, standing };
}
