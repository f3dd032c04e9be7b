// Databases acknowledge an update that matched nothing, and say so only in a count such as `matchedCount: 0`.

import type { History } from '../../history/history.ts';
import { completionsWhere, isComposite } from '../../history/operation-kinds.ts';
import type { Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { membersOf } from '../../objects/map/map-members.ts';
import { conditionalCalls, isFalse } from '../fields/field-roles.ts';
import { plainName } from '../table/table-columns.ts';
import { withFailedCalls } from './failed-calls.ts';
import type { CallReader } from './known-calls.ts';

const updates = [...conditionalCalls, 'write', 'put', 'add', 'append', 'increment', 'decrement'];

/** Counts whose meaning is the same in every driver. */
const matchCounts = /^(?:matched_count|n_matched|rows_(?:affected|matched)|affected(?:_rows)?|row_?count)$/;
const changeCounts =
  /^(?:(?:n|num|rows|did|was)_)?(?:modified|changed|updated?|replaced|swap)(?:_(?:count|rows))?$|^(?:n|rows|count|changes)$/;
/** An upsert that creates its record matches nothing. */
const creations = /upserted|inserted|created|unchanged/;

type CountKind = 'match' | 'change' | 'creation' | 'none';

function kindOf(name: string): CountKind {
  const plain = plainName(name);
  if (matchCounts.test(plain)) return 'match';
  if (changeCounts.test(plain)) return 'change';
  return creations.test(plain) && !plain.endsWith('_at') ? 'creation' : 'none';
}

interface ZeroCount {
  readonly index: number;
  readonly name: string;
  /** A conditional call that matched nothing has failed. */
  readonly isClear: boolean;
}

export const zeroCounts: CallReader = (loaded, { reading, skipResults }) => {
  if (skipResults === true || reading.settled.zeroCountFailed === false) return loaded;
  const { history, notes, ignored = [] } = loaded;
  const found = findZeroCounts(history);
  const unclear = found.find(({ isClear }) => !isClear);
  const haveAllFailed =
    unclear !== undefined && reading.assumes('zeroCountFailed', `${bare(unclear.name)} 0`);
  const failed = found.filter(({ isClear }) => isClear || haveAllFailed);
  if (failed.length === 0) return loaded;
  const names = [...new Set(failed.map(({ name }) => name))];
  return {
    ...loaded,
    history: withFailedCalls(
      history,
      failed.map(({ index }) => index),
    ),
    ignored: ignored.filter(({ name }) => !names.includes(name)),
    notes: [...notes, ...names.map((name) => `a call with ${bare(name)} 0 is treated as failed`)],
  };
};

/** Some drivers nest their counts, as in `{ result: { nModified: 0 } }`. */
function unwrapped(member: readonly [string, Json]): readonly (readonly [string, Json])[] {
  const [name, value] = member;
  const isWrapper = typeof value === 'object' && /^:?(?:result|response|meta|raw)$/i.test(name);
  return (isWrapper && membersOf(value)) || [member];
}

/** A write that inserts nothing may have replaced its record, but these calls can only insert. */
function isInsertion(f: string, countName = ''): boolean {
  return ['add', 'enqueue', 'push'].includes(f) && /inserted(?:_count|_rows)?$/.test(plainName(countName));
}

/** Rules out most results, such as `{ revision: 7 }`, without looking at their names. */
function mayHaveZero(result: Json | undefined): boolean {
  return Object.values(result ?? {}).some((value: Json) => typeof value === 'object' || isFalse(value));
}

/** The successful updates whose counts are all zero. */
function findZeroCounts(history: History): readonly ZeroCount[] {
  const { columns, ext } = history.raw;
  const kinds = new Map<string, CountKind>();
  const isCount = ([name, value]: readonly [string, Json]): boolean => {
    if (!kinds.has(name)) kinds.set(name, kindOf(name));
    return value !== null && kinds.get(name) !== 'none';
  };
  const found: ZeroCount[] = [];
  const ends = completionsWhere(
    history,
    ({ f, outcome, result, isEcho }) =>
      outcome === 'ok' && updates.includes(f) && (ext.size > 0 || (isComposite(result) && !isEcho)),
  );
  for (const index of ends) {
    const hasResult = columns.value[index] !== columns.value[history.partner(index)];
    const result = hasResult ? history.value(index) : undefined;
    if (!ext.has(index) && !mayHaveZero(result)) continue;
    const members = membersOf(result) ?? [];
    // Beside an operation, `n` or `count` more often numbers it.
    const fields = Object.entries(ext.get(index) ?? {}).filter(([name]) => name !== 'n' && name !== 'count');
    const counts = [...members, ...fields].flatMap(unwrapped).filter(isCount);
    if (counts.length === 0 || !counts.every(([, value]) => isFalse(value))) continue;
    const [match, change, creation] = ['match', 'change', 'creation'].map(
      (kind) => counts.find(([name]) => kinds.get(name) === kind)?.[0],
    );
    const name = match ?? change ?? (isInsertion(history.f(index), creation) ? creation : undefined);
    if (name !== undefined)
      found.push({ index, name, isClear: match !== undefined && conditionalCalls.has(history.f(index)) });
  }
  return found;
}
