// Finds a lost write behind known stale reads. The rules call every old value stale, so this views each key as a register.

import type { Budget } from '../../checker.ts';
import type { Counterexample } from '../../counterexample.ts';
import type { Operation } from '../../history/operation.ts';
import { explain } from '../../linearizability/explain/explain.ts';
import { findLoss } from '../../linearizability/explain/find-loss.ts';
import { pushTo } from '../../push-to.ts';
import { register } from '../register/register-model.ts';
import type { Recording } from './reading/read-kv-history.ts';
import type { KvCall } from './specification/kv-history.ts';

export function findLostWrite(recording: Recording, budget: Budget): Counterexample | undefined {
  const { history } = recording;
  const model = register();
  for (const [key, all] of operationsByKey(recording)) {
    const shrunk = findLoss({ history, model, key, all }, budget);
    if (shrunk !== undefined) return explain({ history, model, key, all, size: all.length, shrunk });
  }
  return undefined;
}

type Step = Pick<Operation, 'call' | 'result'>;

function operationsByKey({ history, calls }: Recording): ReadonlyMap<string | undefined, Operation[]> {
  const byKey = new Map<string | undefined, Operation[]>();
  for (const kvCall of calls.toSorted((a, b) => a.invokedAt - b.invokedAt)) {
    const recorded = history.operation(kvCall.id);
    if (recorded === undefined) continue;
    const { id, process, node } = recorded;
    const { invokedAt, completedAt } = kvCall;
    for (const step of stepsOf(kvCall))
      pushTo(byKey, step.call.key, {
        id,
        process,
        ...(node !== undefined && { node }),
        invokedAt,
        completedAt,
        ...step,
      });
  }
  return byKey;
}

/** Leaves out the keys that a list omits, and entries without a value. */
function stepsOf({ f, key, outcome, changes, entries, deleted }: KvCall): readonly Step[] {
  if (outcome === 'rejected' || deleted === false) return [];
  if (f === 'get' && outcome === 'ok' && entries?.length === 0)
    return [{ call: { f: 'read', key }, result: {} }];
  const reads = (entries ?? []).flatMap(({ key, value }) =>
    value === undefined ? [] : { call: { f: 'read', key }, result: { value } },
  );
  const writes = changes.map(({ key, value }) => ({
    call: value === undefined ? { f: 'delete', key } : { f: 'write', key, value },
    ...(outcome === 'ok' && { result: {} }),
  }));
  return [...reads, ...writes];
}
