// Finds a key that a recorder wrote under another name. Without it, the operations on several objects would be checked as one.

import { INVOKE, NEMESIS } from '../../history/columns.ts';
import { type History, HistoryError } from '../../history/history.ts';
import { keyText } from '../../history/key-text.ts';
import type { Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { pushTo } from '../../push-to.ts';
import { roleOf } from './field-roles.ts';
import type { FieldReader } from './known-fields.ts';

export const keyField: FieldReader = (loaded, { name, values }) => {
  const role = roleOf(name);
  if (role !== 'key' && role !== 'scope' && role !== 'object' && role !== 'identifier') return undefined;
  const { history, notes } = loaded;
  /** The field's value by invocation index. */
  const keys = new Map<number, Json>();
  for (const [index, value] of values) {
    const invocation = history.type(index) === 'invoke' ? index : history.partner(index);
    const isCandidate =
      typeof value !== 'object' &&
      history.f(index) !== 'txn' &&
      (role === 'scope' || history.key(index) === undefined);
    if (isCandidate && !keys.has(invocation)) keys.set(invocation, value);
  }
  if (role === 'key' && keys.size > 0 && keys.size === countInvocations(history)) {
    const { columns, dictionary } = history.raw;
    const key = columns.key.slice();
    for (const [invocation, value] of keys) {
      key[invocation] = dictionary.intern(keyText(value));
      if (history.partner(invocation) !== -1) key[history.partner(invocation)] = key[invocation]!;
    }
    const note = `the field ${bare(name)} is read as the key`;
    return { ...loaded, history: history.withColumns({ key }), notes: [...notes, note] };
  }
  const conflict = findConflict(history, keys);
  if (conflict === undefined || (role === 'identifier' && identifiesCaller(history, keys))) return undefined;
  const fix =
    history.key(conflict) === undefined
      ? 'may be the key; rename it to key'
      : 'may be part of the key; add it to key';
  throw new HistoryError(
    conflict,
    `the field ${bare(name)} differs between operations and ${fix}, or remove it`,
  );
};

function countInvocations({ raw: { columns } }: History): number {
  return columns.type.reduce(
    (count, type, index) => count + Number(type === INVOKE && columns.process[index] !== NEMESIS),
    0,
  );
}

/** The first invocation that has the key of an earlier one, but another value in the field. */
function findConflict(history: History, values: ReadonlyMap<number, Json>): number | undefined {
  const byKey = new Map<string | undefined, Json>();
  for (const [invocation, value] of values) {
    const key = history.key(invocation);
    if ((byKey.get(key) ?? value) !== value) return invocation;
    byKey.set(key, value);
  }
  return undefined;
}

/** Whether the values look like request IDs, the sequence numbers of each client, or client names. */
function identifiesCaller(history: History, values: ReadonlyMap<number, Json>): boolean {
  const distinct = new Set(values.values()).size;
  if (distinct === values.size) return true;
  const byProcess = new Map<unknown, Json[]>();
  for (const [invocation, value] of values) pushTo(byProcess, history.process(invocation), value);
  const lists = [...byProcess.values()];
  const first = Number(lists[0]?.[0]);
  if (lists.every((list) => list.every((value, at) => Number(value) === first + at))) return true;
  return distinct === lists.length && lists.every((list) => list.every((value) => value === list[0]));
}
