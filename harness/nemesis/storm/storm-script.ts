// One storm after another. Each draws its ingredients, strikes for some elections, and ends with a test of liveness: a minority is taken
// away until the others have acknowledged a write.

import type { Call } from '../../../checkers/history/operation.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { startStorm, stopStorm } from '../../facts/storm-conditions.ts';
import { type FaultContext, nodeNames } from '../fault-context.ts';
import type { FaultStage } from '../nemesis.ts';
import { Changes } from './changes.ts';
import { cutFromOtherRoles, drawLastDamage } from './damage.ts';
import { drawIngredients, type Ingredients } from './ingredients.ts';
import { RoundOrder } from './round-order.ts';
import { StormCalls } from './storm-calls.ts';
import { type StormFault, slowdownFaults, stormCalls } from './storm-faults.ts';
import { StormRounds } from './storm-rounds.ts';
import { StormWatch } from './storm-watch.ts';
import type { StormRun } from './striker.ts';
import { StrikeChooser } from './strikes.ts';

export interface StormOptions {
  readonly faults: readonly StormFault[];
  readonly lengthMs: number;
  readonly planWaits: (electionMs: number) => Waits;
}

export interface Waits {
  /** How long a healthy majority may take for a write. */
  readonly majorityTimeoutMs: number;
  /** If that wait runs out, how long the healed store may take for a write before the storms end. Undefined if they never end early. */
  readonly maxStallMs: number | undefined;
}

const electionsMs = { min: 200, assumed: 1_000, max: 3_000 };
/** A short run gets up to this many further storms for the faults that it has not used. */
const maxExtraStorms = 4;

export async function runStorms(
  context: FaultContext,
  stage: FaultStage,
  options: StormOptions,
): Promise<void> {
  const { faults, lengthMs, planWaits } = options;
  const calls = new StormCalls(stage, faults);
  const electionMs = await measureElection(context, stage, calls, faults);
  const { majorityTimeoutMs, maxStallMs } = planWaits(electionMs);
  const changes = new Changes(context.underway, (some) => calls.make(some));
  const nodes = nodeNames(context.environment);
  using watch = new StormWatch(context.triggers, stage, nodes);
  const run = {
    context,
    stage,
    electionMs,
    majorityTimeoutMs,
    calls,
    changes,
    watch,
    chooser: new StrikeChooser(),
    order: new RoundOrder(),
  };
  const endMs = stage.nowMs() + lengthMs;
  for (let number = 0, extras = 0; extras <= maxExtraStorms; number++) {
    const random = context.stream.fork('nemesis/storm').fork(number).source();
    const ingredients = drawIngredients(faults, calls.unused, random);
    const fullEndMs = stage.nowMs() + ingredients.length * electionMs;
    await runStorm(
      run,
      ingredients,
      number === 0 || extras > 0 ? fullEndMs : Math.min(endMs, fullEndMs),
      random,
    );
    const hasServed = changes.isShrunk || (await calls.awaitWrite(majorityTimeoutMs));
    await calls.make(calls.replace({}));
    await changes.compareMembers();
    await stage.sleep(Math.ceil(electionMs / 4));
    // Further strikes would only put off the verdict on a store that serves nothing. But a run without all of its faults would be unknown.
    const mayEnd = !hasServed && maxStallMs !== undefined && calls.unused.length === 0;
    if (mayEnd && !(await calls.awaitWrite(maxStallMs))) return;
    if (stage.nowMs() >= endMs) extras += calls.unused.length === 0 ? Infinity : 1;
  }
}

/** It leaves a minority away. That comes before the clients' usual pace, whose writes could repair a node that is stuck. */
async function runStorm(
  run: StormRun,
  ingredients: Ingredients,
  endMs: number,
  random: Random,
): Promise<void> {
  const { context, stage, electionMs, calls, changes } = run;
  const { faults, clients } = ingredients;
  const nodes = nodeNames(context.environment);
  const slowed = faults.filter((fault) => slowdownFaults.includes(fault));
  await calls.make([
    { f: startStorm, value: { electionMs, clients } },
    ...slowed.map((fault) => slowDown(fault, nodes)),
  ]);
  const rounds = new StormRounds(run, ingredients, random);
  if (run.order.last === undefined) await rounds.sampleCalm();
  let isServing = true;
  while (isServing && stage.nowMs() < endMs) isServing = await rounds.play();
  await calls.make([...calls.release(), ...slowed.map((fault) => ({ f: stormCalls[fault][1] }))]);
  if (isServing && (changes.open !== undefined || changes.isShrunk)) await calls.make(calls.replace({}));
  // No write is owed while a request is open.
  await (isServing ? changes.finish() : changes.collect());
  const last =
    isServing && !changes.isShrunk ? calls.replace(drawLastDamage(nodes, faults, calls.damage, random)) : [];
  await calls.make([...last, ...cutFromOtherRoles(nodes, context.settings.allNodes, calls.damage)]);
  // The writes after the storm show whether only reads were stuck.
  if (clients === 'turns' && !changes.isShrunk) await calls.awaitWrite(run.majorityTimeoutMs);
  await calls.make([{ f: stopStorm }]);
}

function slowDown(fault: StormFault, nodes: readonly NodeName[]): Call {
  return { f: stormCalls[fault][0], value: fault === 'delay' ? nodes.map((node) => [node]) : nodes };
}

/** It is the user's interval, or else the time that the others take for a write while the leader is cut off. */
async function measureElection(
  { pace }: FaultContext,
  stage: FaultStage,
  calls: StormCalls,
  faults: readonly StormFault[],
): Promise<number> {
  if (!pace.isIntervalDefault) return Math.ceil(pace.intervalMs);
  if (!faults.includes('partition')) return electionsMs.assumed;
  await calls.make([{ f: 'start-partition', value: 'leader' }]);
  const startedMs = stage.nowMs();
  await calls.awaitWrite(electionsMs.max);
  const electionMs = Math.ceil(Math.max(electionsMs.min, stage.nowMs() - startedMs));
  await calls.make([{ f: 'stop-partition' }]);
  return electionMs;
}
