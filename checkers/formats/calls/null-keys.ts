import type { History } from '../../history/history.ts';
import { isPair } from '../../history/keys.ts';
import type { Op } from '../../history/operation.ts';
import type { CallReader } from './known-calls.ts';

/**
 * A cas from null creates a key. A cas to null, a delete and a write of nil delete it. In such a history null
 * is the value of an absent key, and the initial value of every key. Only JSON lines can distinguish null
 * from absent, and only if both occur. If no call has null for a value, deletes stay what they are.
 */
export const nullKeys: CallReader = (loaded, { nilReads, deletesWriteNull }) => {
  const { history, format, notes } = loaded;
  const hasNullCas = someCall(history, 'cas', (value) => isPair(value) && value.includes(null));
  const hasDelete = someCall(history, 'delete', isNil);
  // If no write has a value, the values are probably in another field.
  const hasNilWrite =
    someCall(history, 'write', (value) => value === undefined) &&
    (someCall(history, 'write', (value) => value !== undefined) || someCall(history, 'cas', isPair));
  if (!hasNullCas && !hasDelete && !hasNilWrite) return loaded;
  const storesNull = casStoresNull(history) || someCall(history, 'write', (value) => value === null);
  if (!hasNullCas && !hasNilWrite && !storesNull && deletesWriteNull !== true)
    return { ...loaded, history: history.changed(withoutNull) };
  if (format === 'jsonl' && storesNull && readsAbsent(history)) return loaded;
  const isDeletion = ({ type, f, index }: Op): boolean => {
    const argument = history.value(type === 'invoke' ? index : history.partner(index));
    return f === 'delete' ? isNil(argument) : f === 'write' && hasNilWrite && argument === undefined;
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
function withoutNull({ value, found, ...op }: Op): Op {
  const isAcknowledgement = op.f === 'delete' && op.type !== 'invoke';
  return {
    ...op,
    ...(value !== undefined && value !== null && !isAcknowledgement && { value }),
    ...(found && { found: isNil(found.value) ? {} : found }),
  };
}

function isNil(value: Op['value']): boolean {
  return (value ?? null) === null;
}

export function casStoresNull(history: History): boolean {
  return someCall(history, 'cas', (value) => isPair(value) && value[1] === null);
}

function readsAbsent(history: History): boolean {
  return (
    history.opsWhere(({ type, f, value }) => type === 'ok' && f === 'read' && value === undefined).length > 0
  );
}

function someCall(history: History, f: string, test: (value: Op['value']) => boolean): boolean {
  const { columns, dictionary } = history.raw;
  const number = dictionary.intern(f);
  return (
    columns.f.includes(number) &&
    columns.f.some(
      (name, index) =>
        name === number &&
        history.type(index) === 'invoke' &&
        !history.isNemesis(index) &&
        test(history.value(index)),
    )
  );
}
