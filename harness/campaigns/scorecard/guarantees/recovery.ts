// Recovers from stable storage: all nodes fail at once, one after the other, fall behind, or lose their disks.

import type { Json } from '../../../../checkers/json.ts';
import { plural } from '../../../../checkers/plural.ts';
import { hasFewRounds, roundsOf } from '../fault-rounds.ts';
import { figuresOf } from '../figures.ts';
import { msText, spreadText } from '../measured-values.ts';
import type { Assessment, Experiment, ExperimentResult, Guarantee, Plot } from '../scorecard.ts';
import { assessIfSafe, notTestedText } from './conclusions.ts';

/**
 * A node that does not serve again within `healthyMs` has not recovered, and is plotted with that
 * duration.
 */
const roundTiming = { faultMs: 1_500, healthyMs: 7_000 };

export const recovery: Guarantee = {
  name: 'recovery',
  title: 'Recovers from stable storage',
  leftOut: (setting) => (hasFewRounds(true, setting) ? 'repeated recovery rounds' : undefined),
  experiments: (isShort, setting) =>
    hasFewRounds(isShort, setting)
      ? [
          restarts,
          experiment('snapshot', () => ['all', 'all']),
          experiment('membership', () => ['primaries', 'one']),
        ]
      : [
          experiment('power', () => ['all', 'one', 'all', 'minority', 'all']),
          experiment('kill', (nodes) => ['all', 'all', ...rollingTargets(nodes)]),
          experiment('snapshot', () => ['all', 'all', 'all', 'all', 'all']),
          experiment('membership', () => ['primaries', 'one', 'one', 'primaries', 'one']),
        ],
  assess: assessRecovery,
};

/** The rolling restart comes last: each node replays what it has missed. */
function rollingTargets(nodes: readonly string[]): readonly Json[] {
  return ['all', ...nodes.map((node) => [node])];
}

/** Power loss comes last, since some systems do not recover from it. */
const restarts: Experiment = {
  name: 'recovery-kill-and-power',
  config: { nemesis: ['kill', 'power'] },
  rounds: (nodes) => [
    ...roundsOf('kill', rollingTargets(nodes.slice(0, 3)), roundTiming),
    ...roundsOf('power', ['all', 'all'], roundTiming),
  ],
};

function experiment(fault: string, targets: (nodes: readonly string[]) => readonly Json[]): Experiment {
  return {
    name: `recovery-${fault}`,
    config: { nemesis: [fault] },
    rounds: (nodes) => roundsOf(fault, targets(nodes), roundTiming),
  };
}

/** Some clients reach another node at once, others wait for the restart: only many rounds together have a stable median. */
const minorityLabel = 'a minority restarted, log replayed';
const labels: Readonly<Record<string, string>> = {
  power: minorityLabel,
  kill: minorityLabel,
  snapshot: 'far behind, snapshot installed',
  membership: 'disk lost, joined as new',
};
const wholeClusterLabels: Readonly<Record<string, string>> = {
  power: 'power loss of all nodes',
  kill: 'all nodes killed, log replayed',
};

function assessRecovery(results: readonly ExperimentResult[]): Assessment {
  const rounds = results.flatMap((result) => result.rounds);
  const plot: Plot = {
    title: 'Time from restart until every node served requests, by round',
    unit: 'ms',
    groups: figuresOf(
      rounds,
      ({ fault, hasMajority }) =>
        (hasMajority ? undefined : wholeClusterLabels[fault]) ?? labels[fault] ?? fault,
      ({ repair: heal }) => heal.allServedMs ?? roundTiming.healthyMs,
    ),
  };
  const stuck = rounds.find(({ repair: heal }) => heal.allServedMs === undefined);
  if (stuck !== undefined) {
    const sentence = `not every node recovered within ${msText(roundTiming.healthyMs)} after ${stuck.fault} (${stuck.target})`;
    return { standing: 'broken', sentence, plot };
  }
  const assessment = assessIfSafe(results);
  if (assessment.standing === 'not-shown') return assessment;
  const firstSuccessesMs = rounds
    .filter(({ hasMajority }) => !hasMajority)
    .flatMap(({ repair: heal }) => heal.firstMs ?? []);
  if (firstSuccessesMs.length === 0)
    return { standing: 'not-shown', sentence: 'no fault stopped all nodes at once' };
  return {
    standing: 'held',
    sentence: `every node recovered in ${plural(rounds.length, 'round')}. First success after a restart of all nodes: ${spreadText(firstSuccessesMs)}${notTestedText(results)}`,
    plot,
  };
}
