// The operations on registers as transactions of one operation each, so that the algorithms for transactions can check them.

import { ABSENT } from '../history/columns.ts';
import type { History } from '../history/history.ts';
import { hasOperation } from '../history/operation-kinds.ts';
import type { Json } from '../json.ts';
import { NIL, TransactionTable } from '../transactions/transaction-table.ts';
import type { RecordingSettings } from './objects.ts';
import { endRow, visitOperations } from './operation-rows.ts';

/** The code of an absent value in registers that may have started with a value. */
const REMOVED = -3;

export function registerTable(history: History, initial?: RecordingSettings['initial']): TransactionTable {
  const table = new TransactionTable('registers');
  table.events = history.length;
  if (typeof initial === 'object') table.initial = table.codes.of(initial.value);
  const absent = initial === undefined ? NIL : REMOVED;
  const codeOf = (value: Json | undefined): number => (value === undefined ? absent : table.codes.of(value));
  const { columns, dictionary } = history.raw;
  const keyRowAt = keyRows(history, table);
  const observed = observedCas(history, table, keyRowAt);
  visitOperations(history, (invocation, completion) => {
    const isOk = completion !== ABSENT && history.type(completion) === 'ok';
    const found = completion === ABSENT || isOk ? undefined : history.found(completion);
    if (completion !== ABSENT && !isOk && found === undefined) return;
    const f = history.f(invocation);
    if (f === 'read' && !isOk) return;
    const key = keyRowAt(invocation);
    const isCertain = completion !== ABSENT || observed.has(invocation);
    if (found !== undefined) table.addOp(0, key, codeOf(found.value));
    else if (f === 'read') table.addOp(0, key, codeOf(history.value(completion)));
    else if (f === 'write') table.addOp(1, key, codeOf(history.value(invocation)));
    else if (f === 'delete') table.addOp(1, key, absent);
    else {
      const from = codeOf(dictionary.get(dictionary.member(columns.value[invocation]!, 0)));
      const to = codeOf(dictionary.get(dictionary.member(columns.value[invocation]!, 1)));
      if (isCertain) table.addOp(0, key, from);
      if (from !== to) table.addOp(1, key, to);
    }
    endRow(table, history, invocation, completion, isCertain);
  });
  return table;
}

/** Returns a function that gives the table's row for the key of an event. */
function keyRows(history: History, table: TransactionTable): (index: number) => number {
  const { key } = history.raw.columns;
  const rows = new Map<number, number>();
  return (index) => {
    let row = rows.get(key[index]!);
    if (row === undefined) rows.set(key[index]!, (row = table.keyRow(history.key(index) ?? null)));
    return row;
  };
}

/** Each cas of unknown outcome whose new value was seen. It took effect, so it found the value that it expected. */
function observedCas(
  history: History,
  { codes }: TransactionTable,
  keyRowAt: (index: number) => number,
): ReadonlySet<number> {
  if (!hasOperation(history, ({ f, outcome }) => f === 'cas' && outcome === 'info')) return new Set();
  const identity = (invocation: number, value: Json): number =>
    keyRowAt(invocation) * 2 ** 31 + codes.of(value);
  const open = new Map<number, { readonly invocation: number; readonly from: Json }>();
  const seen = new Set<number>();
  visitOperations(history, (invocation, completion) => {
    if (history.f(invocation) === 'cas') {
      const [from, to] = history.value(invocation) as readonly [Json, Json];
      if (completion === ABSENT) open.set(identity(invocation, to), { invocation, from });
      else if (history.type(completion) === 'ok') seen.add(identity(invocation, from));
    }
    const result =
      completion === ABSENT
        ? undefined
        : history.type(completion) === 'fail'
          ? history.found(completion)?.value
          : history.f(invocation) === 'read'
            ? history.value(completion)
            : undefined;
    if (result !== undefined) seen.add(identity(invocation, result));
  });
  const observed = new Set<number>();
  // The set grows during the loop: the value that an observed cas expected must have been present too.
  for (const value of seen) {
    const cas = open.get(value);
    if (cas === undefined) continue;
    observed.add(cas.invocation);
    seen.add(identity(cas.invocation, cas.from));
  }
  return observed;
}
