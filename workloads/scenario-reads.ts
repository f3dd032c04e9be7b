// The final reads of the keys that a scenario has used. The workload's own keys say nothing about them, since it may have been
// stopped during the faults.

import { asTransaction } from '../checkers/consistency/final-reads.ts';
import type { Call, Op } from '../checkers/history/operation.ts';
import { canonicalJson, type Json } from '../checkers/json.ts';
import { nanosPerMs } from '../harness/core/time/clock.ts';
import { type OpGenerator, pipe } from '../harness/generator/generator.ts';
import { phases } from '../harness/generator/order.ts';
import { answerOfEachClient } from './final-answers.ts';
import { furtherRounds } from './further-rounds.ts';

/** Replicas may lag, so a key on which nodes disagree is read again, until the timeout. */
export function scenarioReads(f: string, keys: readonly Json[], timeoutMs: number): OpGenerator {
  const readsOf = (some: readonly Json[]) => phases(...some.map((key) => answerOfEachClient(readOf(f, key))));
  const next = (final: readonly Op[]): OpGenerator | undefined => {
    const waitedMs = ((final.at(-1)?.time ?? 0) - (final[0]?.time ?? 0)) / nanosPerMs;
    const disputed = disputedKeys(final);
    return disputed.length === 0 || waitedMs >= timeoutMs ? undefined : readsOf(disputed);
  };
  return pipe(readsOf(keys), furtherRounds({ next }));
}

function readOf(f: string, key: Json): Call {
  return f === 'txn' ? { f, value: [['r', key, null]] } : { f, key: key as string };
}

/** Going by each node's last answer. */
function disputedKeys(final: readonly Op[]): readonly Json[] {
  const answers = new Map<Json, Map<string | undefined, string>>();
  for (const op of final.filter(({ type, f }) => type === 'ok' && f !== 'get')) {
    const [[, key = null, value = null] = []] = asTransaction(op).value as readonly (readonly Json[])[];
    answers.getOrInsert(key, new Map()).set(op.node, textOf(value));
  }
  return [...answers].flatMap(([key, byNode]) => (new Set(byNode.values()).size > 1 ? [key] : []));
}

/** Nodes may have the elements of a set in any order. */
function textOf(value: Json): string {
  return Array.isArray(value) ? value.map(canonicalJson).toSorted().join() : canonicalJson(value);
}
