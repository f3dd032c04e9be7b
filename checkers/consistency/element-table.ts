// Models operations on sets and lists as transactions: each element is a write-once register, and a read reads all of them.

import { ABSENT } from '../history/columns.ts';
import type { History } from '../history/history.ts';
import type { Json } from '../json.ts';
import { ElementMap } from '../objects/set/element-map.ts';
import { NIL, type RowPair, TransactionTable, withCapacity } from '../transactions/transaction-table.ts';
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
  const elements = new ElementRegisters(table, initial);
  const isWrite = (invocation: number): boolean => {
    const f = history.f(invocation);
    return f === 'add' || f === 'append';
  };
  const reads: (string | undefined)[] = [];
  let rows = 0;
  visitOperations(history, (invocation, completion) => {
    const key = history.key(invocation);
    rows++;
    if (isWrite(invocation)) elements.registerOf(key, history.value(invocation) as Json);
    else if (completion !== ABSENT && history.f(invocation) === 'read') reads.push(key);
  });
  const operations = reads.reduce((sum, key) => sum + elements.of(key).values.length, 0);
  if (operations > maxOperations) return undefined;
  table.reserve(rows, rows + operations);

  const addedBy: number[] = [];
  /** By register and its successor in a list: the first read that shows them adjacent. */
  const successors = new Map<number, Map<number, number>>();
  /** By register: what the current read saw, or 0. */
  let seen = new Uint8Array(table.keyCount);
  visitOperations(history, (invocation, completion) => {
    if (completion !== ABSENT && history.type(completion) !== 'ok') return;
    const key = history.key(invocation);
    const value = history.value(invocation) as Json;
    if (isWrite(invocation)) {
      const register = elements.registerOf(key, value);
      if (register === undefined) return;
      addedBy[register] = table.size;
      table.addOp(1, register, PRESENT);
    } else if (completion === ABSENT) return;
    else if (history.f(invocation) === 'contains') {
      const register = elements.registerOf(key, value);
      if (register === undefined) return;
      table.addOp(0, register, history.value(completion) === true ? PRESENT : NIL);
    } else readAll(key, elementsOf(history.value(completion)) ?? []);
    endRow(table, history, invocation, completion);
  });
  const inOrder: RowPair[] = [];
  const shownBy: number[] = [];
  for (const [first, others] of successors) {
    for (const [second, reader] of others) {
      const [a, b] = [addedBy[first], addedBy[second]];
      if (a === undefined || b === undefined) continue;
      inOrder.push([a, b]);
      shownBy.push(reader);
    }
  }
  return { table, inOrder, shownBy };

  function readAll(key: string | undefined, found: readonly Json[]): void {
    const registers = elements.of(key);
    let last: number | undefined;
    for (let i = 0; i < found.length; i++) {
      const element = found[i] as Json;
      const register = registers.get(element) ?? elements.registerOf(key, element);
      if (register === undefined) continue;
      if (kind === 'list' && last !== undefined) {
        successors.getOrInsertComputed(last, () => new Map()).getOrInsert(register, table.size);
      }
      last = register;
      if (register >= seen.length) seen = withCapacity(seen, register + 1);
      seen[register] = seen[register] === 0 ? PRESENT : REPEATED;
    }
    for (const register of registers.values) {
      table.addOp(0, register, seen[register] || NIL);
      seen[register] = 0;
    }
  }
}

/** Gives each element of each object a key of the table, whose name is the object's key and the element. */
class ElementRegisters {
  readonly #table: TransactionTable;
  readonly #initialCodes: ReadonlySet<number>;
  readonly #byObject = new Map<string | undefined, ElementMap<number>>();

  constructor(table: TransactionTable, initial: readonly Json[]) {
    this.#table = table;
    this.#initialCodes = new Set(initial.map((element) => table.codes.of(element)));
  }

  /** The object's registers so far, by element. */
  of(key: string | undefined): ElementMap<number> {
    return this.#byObject.getOrInsertComputed(key, () => new ElementMap());
  }

  /** Undefined for an element that predates the history. */
  registerOf(key: string | undefined, element: Json): number | undefined {
    if (this.#initialCodes.has(this.#table.codes.of(element))) return undefined;
    const registers = this.of(key);
    return registers.get(element) ?? registers.add(element, this.#table.addKey([key ?? null, element]));
  }
}
