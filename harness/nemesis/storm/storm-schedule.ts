// One storm after another. Each draws its conditions, strikes for a few elections, and ends with a test of liveness: a minority is taken
// away until the others have acknowledged a write.

import type { Call } from '../../../checkers/history/operation.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Stream } from '../../core/random.ts';
import type { Step, StepWatch } from '../../core/step-watch.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { startStorm, stopStorm } from '../../facts/storm-conditions.ts';
import type { OpGenerator } from '../../generator/generator.ts';
import { phases } from '../../generator/order.ts';
import { deferred, none, sequence } from '../../generator/sources.ts';
import { sleep } from '../../generator/timing.ts';
import { afterLull } from './lulls.ts';
import { type Pattern, patternOf } from './patterns.ts';
import {
  type Arsenal,
  cutFromOtherRoles,
  type Damage,
  drawLastStrike,
  drawStrike,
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
  /** If that wait runs out, how long the healed store may take for a write before the storms end. Undefined if they never end early. */
  readonly maxStallMs?: number | undefined;
  readonly steps: StepWatch | undefined;
  readonly stream: Stream;
  /** Nanoseconds since the start of the run. The last storm still gets its test of liveness after it. */
  readonly endsAt: number;
}

interface Storm {
  readonly number: number;
  readonly pattern: Pattern;
  readonly arsenal: Arsenal;
  readonly endsAt: number;
  /** The faults for which it began after the time limit. If it can use none of them, no other storm tries. */
  readonly owed: readonly string[];
  /** The heals of its slow links and disks. */
  readonly heals: readonly Call[];
}

/** Lengths are in elections. */
const maxStepWait = 2;
const maxWriteWait = 3;
/** Most messages are still on their way after the first delay, and have arrived after the second. Calls are made on whole milliseconds. */
const reactionsMs = [1, 3];

export function stormSchedule(options: StormOptions): OpGenerator {
  options.steps?.watch(options.nodes, options.electionMs / 2);
  return stormFrom(options, 0, options.faults);
}

function stormFrom(options: StormOptions, number: number, unused: readonly string[]): OpGenerator {
  const { nodes, faults, electionMs, stream } = options;
  return deferred((time) => {
    // A short run gets further storms for the faults that it has not used.
    const isExtra = number > 0 && time >= options.endsAt;
    if (isExtra && unused.length === 0) return none;
    const pattern = patternOf(stream, number);
    const fullEnd = time + pattern.length * electionMs * nanosPerMs;
    const isLast = number > 0 && fullEnd >= options.endsAt;
    const wanted = [pattern.slowdown, ...(isLast ? unused : [])];
    // A link takes one rule at a time, so a delay would keep the first reset waiting.
    const spared = unused.includes('reset') ? 'delay' : undefined;
    const slowed = slowdowns(nodes).filter(
      ({ fault }) => faults.includes(fault) && wanted.includes(fault) && fault !== spared,
    );
    const used = slowed.map(({ fault }) => fault);
    const unavailable = [...used, ...(used.includes('delay') ? ['reset'] : [])];
    const arsenal = {
      nodes,
      faults: faults.filter((fault) => !unavailable.includes(fault)),
      unused,
      rebootShare: pattern.rebootShare,
      hasLostUnsynced: false,
    };
    const storm: Storm = {
      number,
      pattern,
      arsenal: having(arsenal, used),
      endsAt: isExtra || number === 0 ? fullEnd : Math.min(options.endsAt, fullEnd),
      owed: isExtra ? unused : [],
      heals: slowed.map(({ heal }) => heal),
    };
    const start = { f: startStorm, value: { electionMs, clients: pattern.clients } };
    return phases(
      sequence([start, ...slowed.map(({ inject }) => inject)]),
      strikesFrom(options, storm, 0, {}),
    );
  });
}

function slowdowns(nodes: readonly NodeName[]): readonly { fault: string; inject: Call; heal: Call }[] {
  const groups = nodes.map((node) => [node]);
  return [
    { fault: 'delay', inject: { f: 'start-delay', value: groups }, heal: { f: 'stop-delay' } },
    { fault: 'slow-disk', inject: { f: 'slow-down-disk', value: nodes }, heal: { f: 'speed-up-disk' } },
  ];
}

function strikesFrom(options: StormOptions, storm: Storm, count: number, damage: Damage): OpGenerator {
  const { nodes, electionMs, steps } = options;
  const { gap, lullShare, writeShare } = storm.pattern;
  const stream = options.stream.fork(storm.number).fork(count);
  const strikeAt = (step: Step | undefined): OpGenerator => {
    const random = stream.source();
    const [from = '', to = ''] = random.shuffle(nodes);
    const strike = drawStrike(storm.arsenal, damage, step ?? { from, to, isUnsynced: false }, random);
    const hasLostUnsynced =
      storm.arsenal.hasLostUnsynced || (step?.isUnsynced === true && strike.faults.includes('power'));
    const after = { ...storm, arsenal: { ...having(storm.arsenal, strike.faults), hasLostUnsynced } };
    const [hasLull, awaitsWrite] = [random.next() < lullShare, random.next() < writeShare];
    const goOn = (last: Strike): OpGenerator => {
      const next = strikesFrom(options, after, count + 1, last);
      return awaitsWrite ? afterProgress(next, options, after, last) : next;
    };
    return phases(
      sleep(random.pick(reactionsMs)),
      sequence(strike.calls),
      hasLull ? afterLull({ ...after.arsenal, electionMs, steps }, strike, random, goOn) : goOn(strike),
    );
  };
  const delayMs = Math.ceil(-gap * electionMs * Math.log(1 - stream.fork('wait').draw(0)));
  const wait = { steps, delayMs, timeoutMs: Math.ceil(maxStepWait * electionMs) };
  const end = deferred(() =>
    aftermath(options, storm, drawLastStrike(storm.arsenal, damage, stream.source())),
  );
  // A step comes between two milliseconds, where a list of calls could not repeat the last strike.
  const react = (step: Step | undefined): OpGenerator =>
    deferred((time) => (time < storm.endsAt ? strikeAt(step) : phases(sleep(1), end)));
  return deferred((time) => (time < storm.endsAt ? afterRareStep(wait, react) : end));
}

/** If the majority takes no write, the storm ends there, since the next strike could free a node that is stuck. */
function afterProgress(goOn: OpGenerator, options: StormOptions, storm: Storm, strike: Strike): OpGenerator {
  if (!leavesMajority(options.nodes, strike)) return goOn;
  const timeoutMs = maxWriteWait * options.electionMs;
  return afterWrite(timeoutMs, (ms) =>
    ms < timeoutMs ? goOn : aftermath(options, storm, { ...strike, calls: [] }),
  );
}

/** The last strike comes before the clients' usual pace, whose writes could repair a node that is stuck. */
function aftermath(options: StormOptions, storm: Storm, last: Strike): OpGenerator {
  const { unused } = having(storm.arsenal, last.faults);
  const wasInVain = storm.owed.length > 0 && unused.length === storm.owed.length;
  const next = phases(
    sleep(Math.ceil(options.electionMs / 4)),
    wasInVain ? none : stormFrom(options, storm.number + 1, unused),
  );
  const { majorityTimeoutMs } = options;
  // A run that has not used all of its faults would be unknown.
  const maxStallMs = unused.length === 0 ? options.maxStallMs : undefined;
  return phases(
    sequence([...last.calls, ...cutFromOtherRoles(options, last), ...storm.heals, { f: stopStorm }]),
    afterWrite(majorityTimeoutMs, (waitedMs) =>
      phases(
        sequence(replace(last, {}).calls),
        waitedMs < majorityTimeoutMs || maxStallMs === undefined ? next : unlessStalled(next, maxStallMs),
      ),
    ),
  );
}

/** Further strikes would only put off the verdict on a store that serves nothing. */
function unlessStalled(next: OpGenerator, maxStallMs: number): OpGenerator {
  return afterWrite(maxStallMs, (waitedMs) => (waitedMs < maxStallMs ? next : none));
}

function having(arsenal: Arsenal, used: readonly string[]): Arsenal {
  return { ...arsenal, unused: arsenal.unused.filter((fault) => !used.includes(fault)) };
}
