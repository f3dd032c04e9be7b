// Splits a key-value history by key. Rows refer to the history's columns, so that no object is kept for each operation.

import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import type { Partition } from '../../linearizability/partition.ts';
import type { Subhistory } from '../../linearizability/subhistory.ts';
import type { Model } from '../../model.ts';
import { pushTo } from '../../push-to.ts';
import { isKeyWrite } from './kv-calls.ts';

/**
 * Leaves out the calls on prefixes and revisions, which have no effect in the model. Undefined if the model refuses a call: the general
 * partition reports it.
 */
export function partitionByKey<State>(history: History, model: Model<State>): Partition<State> | undefined {
  const idsByKey = new Map<string | undefined, number[]>();
  const answeredKeys = new Set<string | undefined>();
  let operations = 0;
  let succeeded = false;
  for (let id = 0; id < history.length; id++) {
    if (history.type(id) !== 'invoke' || history.isNemesis(id)) continue;
    const operation = history.operation(id);
    if (operation === undefined) continue;
    const { call, result } = operation;
    if (model.refuses?.(call) !== undefined) return undefined;
    operations++;
    succeeded ||= result !== undefined && result.mismatch !== true;
    if (call.f !== 'get' && !isKeyWrite(call.f)) continue;
    pushTo(idsByKey, call.key, id);
    if (result !== undefined) answeredKeys.add(call.key);
  }
  const subhistories = [...idsByKey]
    .filter(([key]) => answeredKeys.has(key))
    .map(([key, ids]) => subhistoryAt(history, model, key, ids));
  return { subhistories, operations, succeeded };
}

function subhistoryAt<State>(
  history: History,
  model: Model<State>,
  key: string | undefined,
  ids: readonly number[],
): Subhistory<State> {
  const operation = (row: number): Operation => history.operation(ids[row] as number) as Operation;
  let all: readonly Operation[] | undefined;
  return {
    model,
    key,
    size: ids.length,
    operation: (row) => all?.[row] ?? operation(row),
    operations: () => (all ??= ids.map((_, row) => operation(row))),
    moves: () => undefined,
  };
}
