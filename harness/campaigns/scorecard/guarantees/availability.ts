// Available while a majority is connected: kills, pauses and partitions minorities in rounds, and
// then majorities.

import { plural } from '../../../../checkers/plural.ts';
import { type FaultRound, hasFewRounds, roundsOf } from '../fault-rounds.ts';
import { figuresOf, kindOfRound } from '../figures.ts';
import { msText, spreadText } from '../measured-values.ts';
import type { Assessment, Experiment, ExperimentResult, Guarantee, Plot, Round } from '../scorecard.ts';
import { assessFailures, assessUnmeasured } from './conclusions.ts';
import { randomSchedules } from './safety.ts';

/** A failover that takes longer counts as failed, and is plotted with this duration. */
const TIMEOUT_MS = 10_000;
const minority = { faultMs: TIMEOUT_MS, healthyMs: 2_500 };
const majority = { faultMs: 4_000, healthyMs: 4_000 };
const rounds = {
  kill: ['primaries', 'minority', 'one', 'primaries'],
  pause: ['primaries', 'minority', 'one', 'primaries'],
  partition: ['leader', 'random-halves', 'one-way', 'bridge'],
} as const;
type FaultName = keyof typeof rounds;
/** Most of these rounds hit a leader, since a spread needs several values. */
const shortRounds: Readonly<Record<FaultName, readonly string[]>> = {
  kill: ['primaries', 'minority'],
  pause: ['primaries', 'primaries'],
  partition: ['leader', 'random-halves', 'leader'],
};
const faults = Object.keys(rounds) as readonly FaultName[];

const schedulesName = 'availability-random-schedules';

export const availability: Guarantee = {
  name: 'availability',
  title: 'Available while a majority is connected',
  leftOut: (setting) => (hasFewRounds(true, setting) ? 'two thirds of the availability rounds' : undefined),
  experiments: (isShort, setting) => [
    ...randomSchedules('availability', ['liveness'], isShort, setting),
    ...(hasFewRounds(isShort, setting) ? [combinedExperiment] : faults.map(experimentFor)),
  ],
  assess: assessRounds,
};

const combinedExperiment: Experiment = {
  name: 'availability-short',
  config: { nemesis: faults },
  rounds: (nodes) => [
    ...faults.flatMap((fault) => roundsOf(fault, shortRounds[fault], minority)),
    ...withoutMajority('kill', nodes),
    ...withoutMajority('partition', nodes),
  ],
};

function experimentFor(fault: FaultName): Experiment {
  return {
    name: `availability-${fault}`,
    config: { nemesis: [fault] },
    rounds: (nodes) => [
      ...roundsOf(fault, [...rounds[fault], ...rounds[fault]], minority),
      ...withoutMajority(fault, nodes),
    ],
  };
}

function withoutMajority(fault: FaultName, nodes: readonly string[]): readonly FaultRound[] {
  return roundsOf(fault, [fault === 'partition' ? nodes.map((node) => [node]) : 'majority'], majority);
}

function assessRounds(results: readonly ExperimentResult[]): Assessment {
  const rounds = results.flatMap((result) => result.rounds);
  const [withQuorum, withoutQuorum] = [
    rounds.filter((round) => round.hasMajority),
    rounds.filter((round) => !round.hasMajority),
  ];
  const plot = recoveryPlot(withQuorum);
  // Only these runs check liveness. Violations in other runs count against safety.
  const schedules = assessFailures(results.filter(({ name }) => name === schedulesName));
  if (schedules?.standing === 'broken') return { ...schedules, plot };
  const problem = assessUnmeasured(results);
  // Without a success before the fault, there is no healthy rate to recover to.
  const stuck = withQuorum.filter(
    ({ recoveredMs, healthy, faulty }) =>
      recoveredMs === undefined && (healthy.perSecond > 0 || faulty.perSecond === 0),
  );
  const [first] = stuck;
  if (first !== undefined)
    return {
      standing: 'broken',
      sentence: `in ${stuck.length} of ${plural(withQuorum.length, 'round')} throughput did not return to 90 % within ${msText(TIMEOUT_MS)} although a majority was connected, for example under ${first.fault} (${first.target})`,
      plot,
    };
  const progress = withoutQuorum.reduce((sum, { withoutMajority }) => sum + withoutMajority, 0);
  if (progress > 0) {
    // Progress does not violate availability. The history check decides whether it was safe.
    const sentence = `${plural(progress, 'operation')} succeeded without a majority`;
    return { standing: 'not-shown', sentence, plot };
  }
  if (problem !== undefined) return problem;
  if (withQuorum.length === 0 || withoutQuorum.length === 0)
    return {
      standing: 'not-shown',
      sentence: 'the faults did not cover both cases, with and without a majority',
    };
  const interruptions = withQuorum.map(({ interruptionMs }) => interruptionMs);
  return {
    standing: 'held',
    sentence: `longest unavailability in ${plural(withQuorum.length, 'round')}: ${spreadText(interruptions)}. Without a majority nothing succeeded`,
    plot,
  };
}

function recoveryTime({ recoveredMs = TIMEOUT_MS }: Round): number {
  return recoveredMs;
}

function recoveryPlot(rounds: readonly Round[]): Plot {
  return {
    title: 'Time to 90 % of healthy throughput, by round',
    unit: 'ms',
    groups: figuresOf(rounds, kindOfRound, recoveryTime),
  };
}
