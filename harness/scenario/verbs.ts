// All verbs of a run, by name. A user's scenario and the commands typed by hand use the same ones.

import type { CallOutcome } from '../api/scenario.ts';
import { nodeNames } from '../nemesis/fault-context.ts';
import { makeCall } from './call-verbs.ts';
import { FaultVerbs } from './fault-verbs.ts';
import { parseNodes } from './impossible-step.ts';
import type { Stage } from './script.ts';
import { faultVerbsOf, verbOf } from './verb-names.ts';
import { awaitLeader, sleep, statusOf, until } from './waits.ts';

/** What a run's verbs may do. */
export interface Vocabulary {
  readonly faults: readonly string[];
  /** The workload's functions that a script may call. */
  readonly calls: readonly string[];
  /** Those that change nothing. */
  readonly reads: readonly string[] | undefined;
}

/** Who has used a verb. */
export interface Caller {
  /** Its line, for the history. */
  readonly place?: string | undefined;
  /** Gets each attempt of a call that will be repeated. */
  readonly onRetry?: (outcome: CallOutcome) => void;
}

/** Rejects with ImpossibleStep or UsageError if it cannot happen. */
export type Verb = (args: readonly unknown[], caller: Caller) => Promise<unknown>;

export interface VerbTable {
  readonly verbs: ReadonlyMap<string, Verb>;
  /** Resolves when the faults that were asked for so far are injected or healed. */
  settled(): Promise<void>;
}

export function makeVerbs(stage: Stage, { faults, calls, reads }: Vocabulary): VerbTable {
  const nodes = nodeNames(stage.context.environment);
  const faultVerbs = new FaultVerbs(stage);
  const verbs = new Map<string, Verb>();
  for (const f of calls)
    verbs.set(verbOf(f), (args, caller) => makeCall(stage, { f, args, reads, ...caller }));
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
  verbs.set('until', ([condition]) => until(stage, condition as () => unknown));
  verbs.set('sleep', ([ms]) => sleep(stage, ms));
  verbs.set('startWorkload', async () => stage.runWorkload(true));
  verbs.set('stopWorkload', async () => stage.runWorkload(false));
  return { verbs, settled: () => faultVerbs.settled() };
}
