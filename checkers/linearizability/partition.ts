// Splits a history by key.

import type { History } from '../history/history.ts';
import type { Operation } from '../history/operation.ts';
import type { Model } from '../model.ts';
import { partsOf } from './partition-object.ts';
import type { Subhistory } from './subhistory.ts';

export interface Partition<State> {
  /** Only subhistories in which an operation completed. */
  readonly subhistories: readonly Subhistory<State>[];
  /** Number of operations on all keys. */
  readonly operations: number;
  /** Whether any operation succeeded. A cas with a mismatch did not succeed, though it is checked. */
  readonly succeeded: boolean;
}

/** The subhistories by key, or why the history cannot be checked. */
export function partition<State>(
  history: History,
  model: Model<State>,
): Partition<State> | { refusal: string } {
  return model.type?.partition?.(history, model) ?? partitionOperations(history.operations(), model);
}

export function partitionOperations<State>(
  operations: readonly Operation[],
  model: Model<State>,
): Partition<State> | { refusal: string } {
  const groups = new Map<string | undefined, Operation[]>();
  for (const operation of operations) {
    const { id, call } = operation;
    const why = model.refuses?.(call);
    if (why !== undefined) return { refusal: `cannot be checked: operation ${id} is ${call.f}, but ${why}` };
    const key = model.keyed ? call.key : undefined;
    const group = groups.get(key) ?? [];
    group.push(operation);
    groups.set(key, group);
  }
  return {
    subhistories: [...groups].flatMap(([key, group]) =>
      partsOf(model, withoutRepetitions(model, group), key),
    ),
    operations: operations.length,
    succeeded: operations.some(({ result }) => result !== undefined && result.mismatch !== true),
  };
}

/**
 * Some clients echo a call's value in its completion. Removes such values if no completed call on the object returned
 * anything else, because a real result would eventually differ. Treating echoes as results could make a linearizable
 * history invalid.
 */
export function withoutRepetitions<State>(
  { mayRepeat }: Pick<Model<State>, 'mayRepeat'>,
  operations: readonly Operation[],
): readonly Operation[] {
  if (mayRepeat === undefined) return operations;
  /** The value of a mismatch is the value found, so it is never an echo. */
  const returnedValue = ({ call, result }: Operation) =>
    call.value === undefined || result?.mismatch === true ? undefined : result?.value;
  const repeats = (operation: Operation): boolean => {
    const returned = returnedValue(operation);
    return returned !== undefined && mayRepeat(operation.call, returned);
  };
  if (operations.some((each) => returnedValue(each) !== undefined && !repeats(each))) return operations;
  return operations.map((each) => (repeats(each) ? { ...each, result: {} } : each));
}
