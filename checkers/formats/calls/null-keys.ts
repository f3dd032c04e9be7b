import type { History } from '../../history/history.ts';
import { isPair } from '../../history/keys.ts';
import type { Op } from '../../history/operation.ts';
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
 * A cas from null creates a key. A cas to null, a delete and a write of nil delete it. In such a history null
 * is the value of an absent key, and the initial value of every key. Only JSON lines can distinguish null
 * from absent, and only if both occur. If no call has null for a value, deletes stay what they are.
 */
export const nullKeys: CallReader = (loaded, { nilReads, deletesWriteNull }) => {
  const { history, format, notes } = loaded;
  const hasNullCas = casWithNull(history).length > 0;
  const hasDelete = hasCall(history, 'delete', isNil);
  // If no write has a value, the values are probably in another field.
  const hasNilWrite =
    hasCall(history, 'write', (form) => form === 'absent') &&
    (hasCall(history, 'write', (form) => form !== 'absent') ||
      hasCall(history, 'cas', (form) => form === 'naturals' || form === 'array'));
  if (!hasNullCas && !hasDelete && !hasNilWrite) return loaded;
  const storesNull = casStoresNull(history) || hasCall(history, 'write', (form) => form === 'null');
  if (!hasNullCas && !hasNilWrite && !storesNull && deletesWriteNull !== true)
    return { ...loaded, history: withoutNulls(history) };
  if (format === 'jsonl' && storesNull && readsAbsent(history)) return loaded;
  const isDeletion = ({ type, f, index }: Op): boolean => {
    const argument = history.value(type === 'invoke' ? index : history.partner(index));
    return f === 'delete'
      ? (argument ?? null) === null
      : f === 'write' && hasNilWrite && argument === undefined;
  };
  const withNull = (op: Op): Op => ({
    ...op,
    ...(isDeletion(op) ? { f: 'write', value: null } : {}),
    ...(op.type === 'ok' && op.f === 'read' && op.value === undefined && nilReads !== 'unknown'
      ? { value: null }
      : {}),
    ...(op.found === undefined ? {} : { found: { value: op.found.value ?? null } }),
  });
  const added = [
    hasNullCas && 'a cas from or to null is treated as creating or deleting the key',
    hasDelete && 'a delete is checked as a write of null, the value of an absent key',
    hasNilWrite && 'a write without a value is checked as a write of null, the value of an absent key',
  ].filter((note) => note !== false);
  return {
    ...loaded,
    history: history.changed(withNull),
    initial: { value: null },
    notes: [...notes, ...added],
  };
};

/** The result of a delete is an acknowledgement, which has been checked already. */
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

export function casStoresNull(history: History): boolean {
  return casWithNull(history).some(([, to]) => to === null);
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

/** The arguments of the cas calls from or to null. */
function casWithNull(history: History): (readonly Json[])[] {
  const invocations = invocationsWhere(history, ({ f, argument }) => f === 'cas' && argument === 'array');
  return Array.from(invocations, (id) => history.value(id))
    .filter((value) => isPair(value))
    .filter((pair) => pair.includes(null));
}
