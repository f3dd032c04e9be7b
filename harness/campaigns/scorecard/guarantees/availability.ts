// Available while a majority is connected: minorities are killed, paused and cut off in rounds, and then majorities.

import { plural } from '../../../../checkers/plural.ts';
import { type FaultRound, hasFewRounds, roundsOf } from '../fault-rounds.ts';
import { figuresOf, kindOfRound } from '../figures.ts';
import { msText, spreadText } from '../measured-values.ts';
import type { Assessment, Experiment, ExperimentResult, Plot, PromiseType, Round } from '../scorecard.ts';
import { troubleIn, unmeasuredIn } from './conclusions.ts';
import { randomSchedules } from './safety.ts';

/** A failover that takes longer counts as none, and as this long in the values. */
const TIMEOUT_MS = 10_000;
const minority = { faultMs: TIMEOUT_MS, healthyMs: 2_500 };
const majority = { faultMs: 4_000, healthyMs: 4_000 };
const rounds = {
  kill: ['primaries', 'minority', 'one', 'primaries'],
  pause: ['primaries', 'minority', 'one', 'primaries'],
  partition: ['leader', 'random-halves', 'one-way', 'bridge'],
} as const;
type FaultName = keyof typeof rounds;
/** Most of them hit a leader, since a spread needs several values. */
const shortRounds: Readonly<Record<FaultName, readonly string[]>> = {
  kill: ['primaries', 'minority'],
  pause: ['primaries', 'primaries'],
  partition: ['leader', 'random-halves', 'leader'],
};
const faults = Object.keys(rounds) as readonly FaultName[];

const schedulesName = 'availability-random-schedules';

export const availability: PromiseType = {
  name: 'availability',
  title: 'Available while a majority is connected',
  leftOut: (setting) => (hasFewRounds(true, setting) ? 'two thirds of the availability rounds' : undefined),
  experiments: (isShort, setting) => [
    ...randomSchedules('availability', ['liveness'], isShort, setting),
    ...(hasFewRounds(isShort, setting) ? [inOneRun] : faults.map(inItsOwnRun)),
  ],
  assess: assessRounds,
};

const inOneRun: Experiment = {
  name: 'availability-short',
  config: { nemesis: faults },
  rounds: (nodes) => [
    ...faults.flatMap((fault) => roundsOf(fault, shortRounds[fault], minority)),
    ...withoutMajority('kill', nodes),
    ...withoutMajority('partition', nodes),
  ],
};

function inItsOwnRun(fault: FaultName): Experiment {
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
  const [kept, lost] = [
    rounds.filter((round) => round.hasMajority),
    rounds.filter((round) => !round.hasMajority),
  ];
  const plot = recoveryPlot(kept);
  // Only these runs check liveness. Violations in other runs count against safety.
  const schedules = troubleIn(results.filter(({ name }) => name === schedulesName));
  if (schedules?.standing === 'broken') return { ...schedules, plot };
  const trouble = unmeasuredIn(results);
  // Without a success before the fault, there is no healthy rate to recover to.
  const stuck = kept.filter(
    ({ recoveredMs, healthy, faulty }) =>
      recoveredMs === undefined && (healthy.perSecond > 0 || faulty.perSecond === 0),
  );
  const [first] = stuck;
  if (first !== undefined)
    return {
      standing: 'broken',
      sentence: `in ${stuck.length} of ${plural(kept.length, 'round')} throughput did not return to 90 % within ${msText(TIMEOUT_MS)} although a majority was connected, for example under ${first.fault} (${first.target})`,
      plot,
    };
  const progress = lost.reduce((sum, { withoutMajority }) => sum + withoutMajority, 0);
  if (progress > 0) {
    // Progress is no lack of availability. Whether it was safe is checked by the history.
    const sentence = `${plural(progress, 'operation')} succeeded without a majority`;
    return { standing: 'not-shown', sentence, plot };
  }
  if (trouble !== undefined) return trouble;
  if (kept.length === 0 || lost.length === 0)
    return {
      standing: 'not-shown',
      sentence: 'the faults did not cover both cases, with and without a majority',
    };
  const interruptions = kept.map(({ interruptionMs }) => interruptionMs);
  return {
    standing: 'held',
    sentence: `longest unavailability in ${plural(kept.length, 'round')}: ${spreadText(interruptions)}. Without a majority nothing succeeded`,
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
