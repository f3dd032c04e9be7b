// Splits the operations on one object into independent parts, if the model supports it (`Model.parts`). Operations
// that share a part, directly or through others, stay together.

import type { Operation } from '../history/operation.ts';
import type { Model } from '../model.ts';
import { type Subhistory, subhistoryOf } from './subhistory.ts';

/** The maximum number of part names to list. The rest are only counted. */
const MAX_LISTED_NAMES = 3;

/**
 * The subhistories that can be checked separately, without those in which nothing completed. For an object without a
 * key, the key is made of the names of the parts.
 */
export function partsOf<State>(
  model: Model<State>,
  operations: readonly Operation[],
  key: string | undefined,
): Subhistory<State>[] {
  return independentGroups(model, operations)
    .filter((group) => group.operations.some(({ result }) => result !== undefined))
    .map((group) => subhistoryOf(model, group.operations, key ?? nameOf(group.names)));
}

/** The operation ids of each independent part of the object; empty if there is only one part. */
export function independentIdSets<State>(
  model: Model<State>,
  operations: readonly Operation[],
): ReadonlySet<number>[] {
  const groups = independentGroups(model, operations);
  return groups.length < 2 ? [] : groups.map((group) => new Set(group.operations.map(({ id }) => id)));
}

interface Group {
  readonly operations: readonly Operation[];
  readonly names: ReadonlySet<string>;
}

function independentGroups<State>(model: Model<State>, operations: readonly Operation[]): Group[] {
  const whole = [{ operations, names: new Set<string>() }];
  if (model.parts === undefined) return whole;
  /** Union-find parent pointers, by name. */
  const parents = new Map<string, string>();
  const rootOf = (name: string): string => {
    let root = name;
    for (let next = parents.get(root); next !== undefined; next = parents.get(root)) root = next;
    if (root !== name) parents.set(name, root);
    return root;
  };
  for (const { call } of operations) {
    const names = model.parts(call);
    if (names === undefined) return whole;
    const roots = new Set(names.map(rootOf));
    const [first = ''] = roots;
    for (const root of roots) if (root !== first) parents.set(root, first);
  }
  const groups = new Map<string | undefined, { operations: Operation[]; names: Set<string> }>();
  for (const operation of operations) {
    const names = model.parts(operation.call) ?? [];
    const root = names[0] === undefined ? undefined : rootOf(names[0]);
    const group = groups.get(root) ?? { operations: [], names: new Set() };
    group.operations.push(operation);
    for (const name of names) group.names.add(name);
    groups.set(root, group);
  }
  return [...groups.values()];
}

function nameOf(names: ReadonlySet<string>): string | undefined {
  if (names.size === 0) return undefined;
  const shown = [...names].slice(0, MAX_LISTED_NAMES).join(', ');
  return names.size <= MAX_LISTED_NAMES ? shown : `${shown} and ${names.size - MAX_LISTED_NAMES} more`;
}
