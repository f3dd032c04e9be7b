// Handles registers whose initial value is unknown.

import { registerReads } from '../transactions/registers/register-reads.ts';
import { NEVER, NIL, type TransactionTable } from '../transactions/transaction-table.ts';
import { Writers } from '../transactions/writers.ts';
import type { Violation } from './find-violation.ts';
import type { GuaranteeVerdict } from './guarantees.ts';
import type { Objects } from './objects.ts';
import { REMOVED } from './register-table.ts';

/**
 * A value that was read, but that no operation wrote, was there before the history. Marks reads of it as reads of the initial value.
 * Returns the other registers: they may have held anything before.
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
      // The register held another value at first, so it was never absent.
      else if (value === NIL) opValue[op] = REMOVED;
      // A call without a completion may not have taken effect. These rows come last.
      if (completed[t] !== NEVER) open.delete(key);
    }
  }
  return open;
}

/** Readings of the history that are tried before the result is open. */
const maxReadings = 100;

/** A violation for one possible reading of the history. */
export interface Reading {
  readonly violation: Violation;
  /** Reads that returned what was there before the history, though an operation wrote the same value. */
  readonly older: readonly number[];
}

/**
 * Checks each possible reading of the history: a read of a value that an operation wrote may also have returned what was there
 * before. Returns what breaks the guarantee, once for each reading, or that one of them keeps it.
 */
export function checkReadings(
  objects: Objects,
  check: (objects: Objects) => Violation | 'holds' | 'unknown',
): readonly Reading[] | 'holds' | 'unknown' {
  const { table, anyStart = new Set<number>() } = objects;
  const { isWrite, opKey, opValue, firstOp, completed } = table;
  const older: number[] = [];
  /** The values of these reads. The table has the initial value in their place. */
  const written = new Map<number, number>();
  const readings: Reading[] = [];
  const verdict = checkFrom(objects);
  return verdict === 'broken' ? readings : verdict;

  function checkFrom(reading: Objects): GuaranteeVerdict['verdict'] {
    const found = readings.length < maxReadings ? check(reading) : 'unknown';
    if (typeof found === 'string') return found;
    readings.push({ violation: found, older: [...older] });
    let verdict: GuaranteeVerdict['verdict'] = found.rows.some(isUncertain) ? 'unknown' : 'broken';
    const { source, transactionOf } = reading.reads;
    for (const read of operationsOf(found.rows)) {
      const isSeen = isWrite[read] === 0 && found.rows.includes(transactionOf[source[read]!] ?? -1);
      if (!isSeen || !mayBeOlder(read)) continue;
      const other = checkOlder(read);
      if (other === 'holds') return other;
      if (other === 'unknown') verdict = other;
    }
    return verdict;
  }

  /** Without a completion, only a read of its value shows that it took effect, and that value may have been there before. */
  function isUncertain(row: number): boolean {
    return completed[row] === NEVER && operationsOf([row]).some((op) => anyStart.has(opKey[op]!));
  }

  /** A register had only one value before. */
  function mayBeOlder(read: number): boolean {
    const other = older.find((each) => opKey[each] === opKey[read]);
    return anyStart.has(opKey[read]!) && (other === undefined || written.get(other) === opValue[read]);
  }

  function checkOlder(read: number): GuaranteeVerdict['verdict'] {
    const value = opValue[read]!;
    written.set(read, value);
    older.push(read);
    opValue[read] = NIL;
    const found = checkFrom({ ...objects, reads: registerReads(table) });
    opValue[read] = value;
    older.pop();
    return found;
  }

  function operationsOf(rows: readonly number[]): number[] {
    return rows.flatMap((row) =>
      Array.from({ length: firstOp[row + 1]! - firstOp[row]! }, (_, i) => firstOp[row]! + i),
    );
  }
}
