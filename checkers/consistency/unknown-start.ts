// Handles registers whose initial value is unknown.

import type { GuaranteeVerdict } from '../guarantees.ts';
import { registerReads } from '../transactions/registers/register-reads.ts';
import { NEVER, NIL, type TransactionTable } from '../transactions/transaction-table.ts';
import { Writers } from '../transactions/writers.ts';
import type { Violation } from './find-violation.ts';
import type { Objects } from './objects.ts';

/**
 * A value that was read but never written must be the initial value. Marks reads of it accordingly, and
 * returns the remaining registers, whose initial value could be anything.
 */
export function findInitialValues(table: TransactionTable): Set<number> {
  const { size, firstOp, isWrite, opKey, opValue, completed } = table;
  const writers = new Writers(table);
  const initial = new Map<number, number>();
  const open = new Set(Array.from({ length: table.keyCount }, (_, key) => key));
  for (let t = 0; t < size; t++) {
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const [key, value] = [opKey[op]!, opValue[op]!];
      if (isWrite[op] === 1 || writers.find(key, value) >= 0) continue;
      if (!initial.has(key)) initial.set(key, value);
      if (initial.get(key) === value) opValue[op] = NIL;
      // A call without a completion may not have taken effect. These rows come last.
      if (completed[t] !== NEVER) open.delete(key);
    }
  }
  return open;
}

/** The number of interpretations to try before the result is unknown. */
const maxReadings = 100;

/** A violation under one possible interpretation of the history. */
export interface Reading {
  readonly violation: Violation;
  /** Reads assumed to have returned the initial value, although an operation wrote the same value. */
  readonly initialReads: readonly number[];
}

/**
 * Checks each possible interpretation of the history: a read of a value that an operation wrote may also have
 * returned the initial value. Returns a violation for each interpretation, or `holds` if the guarantee holds
 * under one of them.
 */
export function checkReadings(
  objects: Objects,
  check: (objects: Objects) => Violation | 'holds' | 'unknown',
): readonly Reading[] | 'holds' | 'unknown' {
  const { table, anyStart = new Set<number>() } = objects;
  const { isWrite, opKey, opValue, firstOp, completed } = table;
  const initialReads: number[] = [];
  /** The original values of the reads in `initialReads`, which the table replaces by the initial value. */
  const written = new Map<number, number>();
  const readings: Reading[] = [];
  const verdict = checkFrom(objects);
  return verdict === 'broken' ? readings : verdict;

  function checkFrom(reading: Objects): GuaranteeVerdict['verdict'] {
    const found = readings.length < maxReadings ? check(reading) : 'unknown';
    if (typeof found === 'string') return found;
    readings.push({ violation: found, initialReads: [...initialReads] });
    let verdict: GuaranteeVerdict['verdict'] = found.rows.some(isUncertain) ? 'unknown' : 'broken';
    const { source, transactionOf } = reading.reads;
    for (const read of operationsOf(found.rows)) {
      const isSeen = isWrite[read] === 0 && found.rows.includes(transactionOf[source[read]!] ?? -1);
      if (!isSeen || !mayReadInitialValue(read)) continue;
      const other = checkAsInitialRead(read);
      if (other === 'holds') return other;
      if (other === 'unknown') verdict = other;
    }
    return verdict;
  }

  /**
   * An operation without a completion is known to have taken effect only from a read of its value, and that
   * value may have been the initial one.
   */
  function isUncertain(row: number): boolean {
    return completed[row] === NEVER && operationsOf([row]).some((op) => anyStart.has(opKey[op]!));
  }

  /** A register has only one initial value. */
  function mayReadInitialValue(read: number): boolean {
    const other = initialReads.find((each) => opKey[each] === opKey[read]);
    return anyStart.has(opKey[read]!) && (other === undefined || written.get(other) === opValue[read]);
  }

  function checkAsInitialRead(read: number): GuaranteeVerdict['verdict'] {
    const value = opValue[read]!;
    written.set(read, value);
    initialReads.push(read);
    opValue[read] = NIL;
    const found = checkFrom({ ...objects, reads: registerReads(table) });
    opValue[read] = value;
    initialReads.pop();
    return found;
  }

  function operationsOf(rows: readonly number[]): number[] {
    return rows.flatMap((row) =>
      Array.from({ length: firstOp[row + 1]! - firstOp[row]! }, (_, i) => firstOp[row]! + i),
    );
  }
}
