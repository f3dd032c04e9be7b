// The operations on registers as transactions of one operation each, so that the algorithms for transactions can check them.

import { ABSENT, FAIL, NEMESIS, typeCode } from '../history/columns.ts';
import type { History } from '../history/history.ts';
import { invocationsWhere } from '../history/operation-kinds.ts';
import type { Json } from '../json.ts';
import { NIL, TransactionTable } from '../transactions/transaction-table.ts';
import type { RecordingSettings } from './objects.ts';
import { endRow, visitOperations } from './operation-rows.ts';

/** The code of an absent value in registers that may have started with a value. */
const REMOVED = -3;

export function registerTable(history: History, initial?: RecordingSettings['initial']): TransactionTable {
  const table = new TransactionTable('registers');
  table.events = history.length;
  table.reserve(history.length >> 1, history.length >> 1);
  if (typeof initial === 'object') table.initial = table.codes.of(initial.value);
  const absent = initial === undefined ? NIL : REMOVED;
  const codeOf = (value: Json | undefined): number => (value === undefined ? absent : table.codes.of(value));
  const { columns, dictionary } = history.raw;
  const keyRowAt = keyRows(history, table);
  const observed = observedCas(history);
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
function observedCas(history: History): ReadonlySet<number> {
  const { columns, dictionary, found } = history.raw;
  const { type, process, partner, f, key, value } = columns;
  const observed = new Set<number>();
  /** By key and new value, as dictionary numbers. */
  const open = new Map<number, Map<number, number>>();
  for (const cas of invocationsWhere(history, (call) => call.f === 'cas' && call.outcome === 'info')) {
    open.getOrInsertComputed(key[cas]!, () => new Map()).set(dictionary.member(value[cas]!, 1), cas);
  }
  if (open.size === 0) return observed;
  const [READ, CAS] = [dictionary.intern('read'), dictionary.intern('cas')];
  for (let index = 0; index < history.length; index++) {
    const isOk = type[index] === typeCode.ok;
    if (process[index] === NEMESIS || !(isOk || type[index] === FAIL)) continue;
    const invocation = partner[index]!;
    const byValue = open.get(key[invocation]!);
    if (byValue === undefined) continue;
    if (isOk && f[invocation] === CAS) observe(byValue, dictionary.member(value[invocation]!, 0));
    const result = isOk ? (f[invocation] === READ ? value[index]! : ABSENT) : (found.get(index) ?? ABSENT);
    if (result !== ABSENT) observe(byValue, result);
  }
  return observed;

  /** The value that an observed cas expected must have been present too. */
  function observe(byValue: ReadonlyMap<number, number>, seen: number): void {
    let cas = byValue.get(seen);
    while (cas !== undefined && !observed.has(cas)) {
      observed.add(cas);
      cas = byValue.get(dictionary.member(value[cas]!, 0));
    }
  }
}
