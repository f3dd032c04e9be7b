// Many recorders write null for the value of an absent key. This turns such calls into the model's own deletes and absent values.

import { ABSENT } from '../../history/columns.ts';
import type { History } from '../../history/history.ts';
import {
  completionsWhere,
  hasOperation,
  invocationsWhere,
  isNil,
  type ValueForm,
} from '../../history/operation-kinds.ts';
import type { Json } from '../../json.ts';
import type { CallReader } from './known-calls.ts';

/**
 * In a history with deletes, writes of nil or a cas from or to null, null means that the key is absent. Only JSON lines can
 * distinguish null from absent, and only if both occur.
 */
export const nullKeys: CallReader = (loaded) => {
  const { history, format, notes } = loaded;
  const hasNullCas = casWithNull(history).length > 0;
  // If no write has a value, the values are probably in another field.
  const hasNilWrite =
    hasCall(history, 'write', (form) => form === 'absent') &&
    (hasCall(history, 'write', (form) => form !== 'absent') ||
      hasCall(history, 'cas', (form) => form === 'naturals' || form === 'array'));
  if (!hasNullCas && !hasNilWrite && !hasCall(history, 'delete', isNil)) return loaded;
  const hasNullWrite = hasCall(history, 'write', (form) => form === 'null');
  if (format === 'jsonl' && (hasNullWrite || casStoresNull(history)) && readsAbsent(history)) return loaded;
  const added = [
    hasNullCas && 'a cas from or to null is treated as creating or deleting the key',
    hasNullWrite && 'a write of null is treated as a delete',
    hasNilWrite && 'a write without a value is treated as a delete',
  ].filter((note) => note !== false);
  const deletingWrites = invocationsWhere(
    history,
    ({ f, argument }) => f === 'write' && (argument === 'null' || (hasNilWrite && argument === 'absent')),
  );
  return {
    ...loaded,
    history: withAbsentInCas(withoutNulls(withDeletes(history, deletingWrites))),
    isNullAbsent: true,
    notes: [...notes, ...added],
  };
};

function withDeletes(history: History, writes: Int32Array): History {
  if (writes.length === 0) return history;
  const { columns, dictionary } = history.raw;
  const f = columns.f.slice();
  for (const id of writes) {
    f[id] = dictionary.intern('delete');
    if (history.partner(id) !== ABSENT) f[history.partner(id)] = f[id];
  }
  return history.withColumns({ f });
}

/** Also drops the results of deletes, which earlier readers have dealt with. */
function withoutNulls(history: History): History {
  const withoutValue = [
    ...invocationsWhere(history, ({ argument }) => argument === 'null'),
    ...completionsWhere(
      history,
      ({ f, result }) => result === 'null' || (f === 'delete' && result !== 'absent'),
    ),
  ];
  return history
    .withoutValues(withoutValue)
    .findingNothing(completionsWhere(history, ({ found }) => found === 'null'));
}

function withAbsentInCas(history: History): History {
  const calls = casWithNull(history);
  if (calls.length === 0) return history;
  const { columns, dictionary } = history.raw;
  const value = columns.value.slice();
  for (const { id, pair } of calls) {
    const [from, to] = pair.map((member) => dictionary.intern(member ?? undefined)) as [number, number];
    const end = history.partner(id);
    const isEchoed = end !== ABSENT && value[end] === value[id];
    value[id] = dictionary.internPair(from, to);
    if (isEchoed) value[end] = value[id];
  }
  return history.withColumns({ value });
}

export function casStoresNull(history: History): boolean {
  return casWithNull(history).some(({ pair: [, to] }) => to === null);
}

function readsAbsent(history: History): boolean {
  return hasOperation(
    history,
    ({ f, outcome, result }) => f === 'read' && outcome === 'ok' && result === 'absent',
  );
}

function hasCall(history: History, f: string, test: (argument: ValueForm) => boolean): boolean {
  return hasOperation(history, (kind) => kind.f === f && test(kind.argument));
}

/** The cas calls from or to null. */
function casWithNull(history: History): { readonly id: number; readonly pair: readonly Json[] }[] {
  const invocations = invocationsWhere(history, ({ f, argument }) => f === 'cas' && argument === 'array');
  const { columns, dictionary } = history.raw;
  const nulls = [ABSENT, dictionary.intern(null)];
  const hasNull = (pair: number): boolean =>
    nulls.includes(dictionary.member(pair, 0)) || nulls.includes(dictionary.member(pair, 1));
  return Array.from(
    invocations.filter((id) => hasNull(columns.value[id]!)),
    (id) => ({ id, pair: history.value(id) as readonly Json[] }),
  );
}
