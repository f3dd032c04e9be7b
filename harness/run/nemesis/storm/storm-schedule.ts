// One storm after another. Each draws its conditions, strikes for a few elections, and ends with a test of liveness: a minority is taken
// away until the others have acknowledged a write.

import type { Call } from '../../../../checkers/history/operation.ts';
import type { Link, NodeName } from '../../../core/environment.ts';
import type { Random, Stream } from '../../../core/random.ts';
import type { StepWatch } from '../../../core/step-watch.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { OpGenerator } from '../../generator/generator.ts';
import { phases } from '../../generator/order.ts';
import { deferred, none, sequence } from '../../generator/sources.ts';
import { sleep } from '../../generator/timing.ts';
import { type Conditions, startStorm, stopStorm } from './conditions.ts';
import {
  type Arsenal,
  cutFromOtherRoles,
  type Damage,
  drawLastStrike,
  drawStrike,
  draws,
  leavesMajority,
  replace,
  type Strike,
} from './strikes.ts';
import { afterRareStep, afterWrite } from './waits.ts';

export interface StormOptions {
  readonly nodes: readonly NodeName[];
  /** With the nodes of other roles. */
  readonly allNodes: readonly NodeName[];
  readonly faults: readonly string[];
  readonly electionMs: number;
  /** How long a healthy majority may take for a write. */
  readonly majorityTimeoutMs: number;
  readonly steps: StepWatch | undefined;
  readonly stream: Stream;
  /** Nanoseconds since the start of the run. The last storm still gets its test of liveness after it. */
  readonly endsAt: number;
}

interface Storm {
  readonly number: number;
  readonly arsenal: Arsenal;
  /** Its clients write in each election. */
  readonly hasWriters: boolean;
  /** The mean wait for a strike. */
  readonly gapMs: number;
  readonly endsAt: number;
  /** The heals of its slow links and disks. */
  readonly heals: readonly Call[];
}

/** Lengths are in elections. */
const stormLength = 8;
const gaps = [0.2, 0.4, 0.8];
const maxWait = 2;
/** After some strikes, a node that is cut off gets the time to campaign, and so to show its term and its log. */
const lull = { share: 1 / 3, min: 0.3, max: 1.3, maxWriteWait: 3 };
const rebootShares = [0.03, 0.25];
const slowShare = 1 / 2;
/** Every so many storms have each of these once. */
const paces: readonly Conditions['clients'][] = ['steady', 'steady', 'bursts', 'bursts', 'idle', 'reads'];
/** Most messages are still on their way after the first delay, and have arrived after the second. Calls are made on whole milliseconds. */
const reactionsMs = [1, 3];

export function stormSchedule(options: StormOptions): OpGenerator {
  options.steps?.watch(options.nodes, options.electionMs / 2);
  return stormFrom(options, 0, options.faults);
}

function stormFrom(options: StormOptions, number: number, unused: readonly string[]): OpGenerator {
  const { nodes, faults, electionMs, stream } = options;
  return deferred((time) => {
    // A short run gets a second storm for the faults that its first one could not use.
    const isOwed = number < 2 && unused.length > 0;
    if (!isOwed && time >= options.endsAt) return none;
    const random = stream.fork(number).source();
    const all = { nodes, faults, unused, rebootShare: random.pick(rebootShares) };
    // A link takes one rule at a time, so a delay would keep the first reset waiting.
    const spared = number > 0 && unused.includes('reset') ? 'delay' : undefined;
    const slowed = slowdowns(nodes).filter(
      ({ fault }) => fault !== spared && draws(all, fault, slowShare, random),
    );
    const used = slowed.map(({ fault }) => fault);
    const conditions = { electionMs, clients: paceOf(stream, number) };
    const storm: Storm = {
      number,
      hasWriters: ['steady', 'bursts'].includes(conditions.clients),
      arsenal: {
        ...having(all, used),
        faults: faults.filter((f) => f !== 'reset' || !used.includes('delay')),
      },
      gapMs: random.pick(gaps) * electionMs,
      endsAt: Math.min(isOwed ? Infinity : options.endsAt, time + stormLength * electionMs * nanosPerMs),
      heals: slowed.map(({ heal }) => heal),
    };
    const calls = [{ f: startStorm, value: conditions }, ...slowed.map(({ inject }) => inject)];
    return phases(sequence(calls), strikesFrom(options, storm, 0, {}));
  });
}

function slowdowns(nodes: readonly NodeName[]): readonly { fault: string; inject: Call; heal: Call }[] {
  const groups = nodes.map((node) => [node]);
  return [
    { fault: 'delay', inject: { f: 'start-delay', value: groups }, heal: { f: 'stop-delay' } },
    { fault: 'slow-disk', inject: { f: 'slow-down-disk', value: nodes }, heal: { f: 'speed-up-disk' } },
  ];
}

/** The first storm has steady clients, so that every call is tried during a fault. */
function paceOf(stream: Stream, number: number): Conditions['clients'] {
  const round = stream.fork('paces').fork(Math.floor(number / paces.length));
  const [first, ...others] = paces;
  return [first, ...round.source().shuffle(others)][number % paces.length] ?? 'steady';
}

function strikesFrom(options: StormOptions, storm: Storm, count: number, damage: Damage): OpGenerator {
  const { nodes, electionMs, steps } = options;
  const stream = options.stream.fork(storm.number).fork(count);
  const strikeAt = (step: Link | undefined): OpGenerator => {
    const random = stream.source();
    const [from = '', to = ''] = random.shuffle(nodes);
    const strike = drawStrike(storm.arsenal, damage, step ?? { from, to }, random);
    const after = { ...storm, arsenal: having(storm.arsenal, strike.faults) };
    const goOn = strikesFrom(options, after, count + 1, strike);
    return phases(
      sleep(random.pick(reactionsMs)),
      sequence(strike.calls),
      random.next() < lull.share ? lullBefore(goOn, options, after, strike, random) : goOn,
    );
  };
  const delayMs = Math.ceil(-storm.gapMs * Math.log(1 - stream.fork('wait').draw(0)));
  return deferred((time) =>
    time < storm.endsAt
      ? afterRareStep({ steps, delayMs, timeoutMs: Math.ceil(maxWait * electionMs) }, strikeAt)
      : aftermath(options, storm, drawLastStrike(storm.arsenal, damage, stream.source())),
  );
}

/** If the majority takes no write in a lull, the storm ends there, since the next strike could free a node that is stuck. */
function lullBefore(
  goOn: OpGenerator,
  options: StormOptions,
  storm: Storm,
  strike: Strike,
  random: Random,
): OpGenerator {
  const { nodes, electionMs } = options;
  const pause = sleep(Math.round((lull.min + random.next() * (lull.max - lull.min)) * electionMs));
  if (!storm.hasWriters || !leavesMajority(nodes, strike)) return phases(pause, goOn);
  const timeoutMs = lull.maxWriteWait * electionMs;
  return phases(
    pause,
    afterWrite(timeoutMs, (ms) =>
      ms < timeoutMs ? goOn : aftermath(options, storm, { ...strike, calls: [] }),
    ),
  );
}

/** The last strike comes before the clients' usual pace, whose writes could repair a node that is stuck. */
function aftermath(options: StormOptions, storm: Storm, last: Strike): OpGenerator {
  return phases(
    sequence([...last.calls, ...cutFromOtherRoles(options, last), ...storm.heals, { f: stopStorm }]),
    afterWrite(options.majorityTimeoutMs, () => none),
    sequence(replace(last, {}).calls),
    sleep(Math.ceil(options.electionMs / 4)),
    stormFrom(options, storm.number + 1, having(storm.arsenal, last.faults).unused),
  );
}

function having(arsenal: Arsenal, used: readonly string[]): Arsenal {
  return { ...arsenal, unused: arsenal.unused.filter((fault) => !used.includes(fault)) };
}
