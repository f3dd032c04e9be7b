// All verbs of a run, by name. A user's scenario and the commands typed by hand use the same ones.

import type { CallOutcome } from '../api/scenario.ts';
import { nodeNames } from '../nemesis/fault-context.ts';
import { holdCall } from '../nemesis/network/hold.ts';
import { makeCall } from './call-verbs.ts';
import { FaultVerbs } from './fault-verbs.ts';
import { ImpossibleStep, parseNodes } from './impossible-step.ts';
import type { Stage } from './script.ts';
import { TriggerVerbs } from './trigger-verbs.ts';
import { faultVerbsOf, verbOf } from './verb-names.ts';
import { awaitLeader, sleep, statusOf, until } from './waits.ts';

/** What a run's verbs may do. */
export interface Vocabulary {
  readonly faults: readonly string[];
  /** The workload's functions that a script may call. */
  readonly calls: readonly string[];
  /** Those that change nothing. */
  readonly reads: readonly string[] | undefined;
  /** Present for a built-in workload. */
  readonly object?: string;
}

/** Who has used a verb. */
export interface Caller {
  /** Its line, for the history. */
  readonly place?: string | undefined;
  /** Gets each attempt of a call that will be repeated. */
  readonly onRetry?: (outcome: CallOutcome) => void;
  /** Called if the event of a trigger has not come within its timeout. */
  readonly onMissed?: () => void;
}

/** Rejects with ImpossibleStep or UsageError if it cannot happen. */
export type Verb = (args: readonly unknown[], caller: Caller) => Promise<unknown>;

export function makeVerbs(
  stage: Stage,
  { faults, calls, ...workload }: Vocabulary,
): ReadonlyMap<string, Verb> {
  const nodes = nodeNames(stage.context.environment);
  const faultVerbs = new FaultVerbs(stage);
  const verbs = new Map<string, Verb>();
  for (const [verb, name] of faultVerbsOf(faults))
    verbs.set(verb, ([target, options], { place }) => faultVerbs.call(name, target, options, place));
  if (faults.includes('partition')) {
    verbs.set('cut', ([some, from], { place }) => faultVerbs.cut(some, from, place));
    verbs.set('heal', ([some, to], { place }) => faultVerbs.heal(some, to, place));
  }
  verbs.set('leader', async ([among]) => {
    const named = among === undefined ? undefined : parseNodes(among, nodes);
    return awaitLeader(stage, (node) => named?.includes(node) ?? !faultVerbs.cutOff().includes(node));
  });
  verbs.set('status', async ([node]) => statusOf(stage, parseNodes([node], nodes)[0] ?? ''));
  verbs.set('until', ([condition, timeoutMs]) => until(stage, condition as () => unknown, timeoutMs));
  verbs.set('sleep', ([ms]) => sleep(stage, ms));
  verbs.set('startWorkload', async () => stage.runWorkload(true));
  verbs.set('stopWorkload', async () => stage.runWorkload(false));
  const storeCalls = calls.map((f): [string, Verb] => [
    verbOf(f),
    (args, caller) => makeCall(stage, { f, args, ...workload, ...caller }),
  ]);
  const table = new Map([
    ...storeCalls,
    ...verbs.entries().map(([name, verb]) => [name, withTwoArguments(verb)] as const),
  ]);
  const triggerVerbs = new TriggerVerbs(stage, faultVerbs);
  for (const when of ['before', 'after'] as const)
    table.set(when, (args, caller) => triggerVerbs.act(when, args, caller));
  if (faults.includes(holdCall)) table.set(holdCall, (args, caller) => triggerVerbs.hold(args, caller));
  return table;
}

/** Only a trigger and a call to the store take more. */
function withTwoArguments(verb: Verb): Verb {
  return async (args, caller) => {
    if (args.length > 2) throw new ImpossibleStep(`it takes at most 2 arguments, but got ${args.length}`);
    return verb(args, caller);
  };
}
