// Models operations on sets and lists as transactions: each element is a write-once register, and a read reads all of them.

import { ABSENT } from '../history/columns.ts';
import type { History } from '../history/history.ts';
import type { Json } from '../json.ts';
import { NIL, type RowPair, TransactionTable } from '../transactions/transaction-table.ts';
import { elementsOf } from './object-kind.ts';
import { endRow, visitOperations } from './operation-rows.ts';

/** Larger tables take gigabytes of memory. */
const maxOperations = 20_000_000;
const PRESENT = 1;
/** No write stores this, so a read that has an element twice fits no order. */
const REPEATED = 2;

export interface ElementTable {
  readonly table: TransactionTable;
  /** For lists, pairs of rows whose appended elements a read returned one right after the other. */
  readonly inOrder: readonly RowPair[];
  /** For each such pair: the row of a read that shows it. */
  readonly shownBy: readonly number[];
}

/**
 * Elements in `initial` predate the history and are left out. Returns undefined if there are too many
 * elements.
 */
export function elementTable(
  history: History,
  kind: 'set' | 'list',
  initial: readonly Json[],
): ElementTable | undefined {
  const table = new TransactionTable('registers');
  table.events = history.length;
  const { codes } = table;
  const initialCodes = new Set(initial.map((element) => codes.of(element)));
  /** By object: the register of each element, by the code of the element. */
  const objects = new Map<string | undefined, Map<number, number>>();
  const registerOf = (key: string | undefined, element: Json): number | undefined => {
    const code = codes.of(element);
    if (initialCodes.has(code)) return undefined;
    const registers = objects.get(key) ?? new Map<number, number>();
    objects.set(key, registers);
    const register = registers.get(code) ?? table.keyRow([key ?? null, element]);
    registers.set(code, register);
    return register;
  };
  const isWrite = (invocation: number): boolean => {
    const f = history.f(invocation);
    return f === 'add' || f === 'append';
  };
  const reads = new Map<string | undefined, number>();
  visitOperations(history, (invocation, completion) => {
    const key = history.key(invocation);
    if (isWrite(invocation)) registerOf(key, history.value(invocation) as Json);
    else if (completion !== ABSENT) reads.set(key, (reads.get(key) ?? 0) + 1);
  });
  let operations = 0;
  for (const [key, count] of reads) operations += count * (objects.get(key)?.size ?? 0);
  if (operations > maxOperations) return undefined;

  const addedBy = new Map<number, number>();
  /** By register and its successor in a list: the first read that shows them adjacent. */
  const successors = new Map<number, Map<number, number>>();
  /** By register: what the current read saw. */
  const seen = new Map<number, number>();
  visitOperations(history, (invocation, completion) => {
    if (completion !== ABSENT && history.type(completion) !== 'ok') return;
    const key = history.key(invocation);
    const value = history.value(invocation) as Json;
    if (isWrite(invocation)) {
      const register = registerOf(key, value);
      if (register === undefined) return;
      addedBy.set(register, table.size);
      table.addOp(1, register, PRESENT);
    } else if (completion === ABSENT) return;
    else if (history.f(invocation) === 'contains') {
      const register = registerOf(key, value);
      if (register === undefined) return;
      table.addOp(0, register, history.value(completion) === true ? PRESENT : NIL);
    } else readAll(key, elementsOf(history.value(completion)) ?? []);
    endRow(table, history, invocation, completion);
  });
  const inOrder: RowPair[] = [];
  const shownBy: number[] = [];
  for (const [first, others] of successors) {
    for (const [second, reader] of others) {
      const [a, b] = [addedBy.get(first), addedBy.get(second)];
      if (a === undefined || b === undefined) continue;
      inOrder.push([a, b]);
      shownBy.push(reader);
    }
  }
  return { table, inOrder, shownBy };

  function readAll(key: string | undefined, elements: readonly Json[]): void {
    seen.clear();
    let last: number | undefined;
    for (const element of elements) {
      const register = registerOf(key, element);
      if (register === undefined) continue;
      if (kind === 'list' && last !== undefined) {
        const next = successors.get(last) ?? new Map<number, number>();
        successors.set(last, next);
        if (!next.has(register)) next.set(register, table.size);
      }
      last = register;
      seen.set(register, seen.has(register) ? REPEATED : PRESENT);
    }
    for (const register of objects.get(key)?.values() ?? []) {
      table.addOp(0, register, seen.get(register) ?? NIL);
    }
  }
}
