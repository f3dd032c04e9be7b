// Timing costs availability, never safety: skews clocks, and pauses nodes or delays messages for longer than an election.

import { hasFewRounds, roundsOf } from '../fault-rounds.ts';
import { figuresOf, kindOfRound } from '../figures.ts';
import type { Assessment, ExperimentResult, Guarantee, Plot } from '../scorecard.ts';
import { assessIfSafe } from './conclusions.ts';

const longRound = { faultMs: 3_000, healthyMs: 3_000 };

export const timing: Guarantee = {
  name: 'timing',
  title: 'Timing costs availability, never safety',
  leftOut: (setting) => `clock drift${hasFewRounds(true, setting) ? '; repeated timing rounds' : ''}`,
  experiments: (isShort, setting) => [
    // A lease that lasts too long shows only when another leader was elected meanwhile.
    ...(isShort ? ['clock'] : ['clock', 'monotonic']).map((fault) => ({
      name: `timing-${fault}`,
      config: { nemesis: ['partition', fault], timeLimitMs: isShort ? 15_000 : 25_000 },
    })),
    {
      name: 'timing-pause',
      config: { nemesis: ['pause'] },
      rounds: () =>
        roundsOf(
          'pause',
          [
            'primaries',
            'all',
            ...(hasFewRounds(isShort, setting) ? [] : ['minority', 'primaries', 'majority']),
          ],
          longRound,
        ),
    },
    {
      name: 'timing-long-delay',
      config: { nemesis: ['long-delay'] },
      rounds: () =>
        roundsOf(
          'long-delay',
          ['primaries', 'all', ...(hasFewRounds(isShort, setting) ? [] : ['primaries', 'all', 'primaries'])],
          longRound,
        ),
    },
  ],
  assess: assessTiming,
};

function assessTiming(results: readonly ExperimentResult[]): Assessment {
  const rounds = results.flatMap((result) => result.rounds).filter(({ fault }) => fault !== 'partition');
  const plot: Plot = {
    title: 'Longest unavailability during the fault, by round',
    unit: 'ms',
    groups: figuresOf(rounds, kindOfRound, ({ interruptionMs }) => interruptionMs),
  };
  return { ...assessIfSafe(results), ...(rounds.length === 0 ? {} : { plot }) };
}
