// Transactions that only read the initial state satisfy every isolation level, whatever the store does with writes.

import { noAcknowledgedWrite, nothingToCheck } from '../acknowledged-writes.ts';
import type { CheckResult } from '../checker.ts';
import type { History } from '../history/history.ts';
import { type Json, sameValue } from '../json.ts';
import { OK, type TransactionTable } from './transaction-table.ts';

/** Makes a valid result unknown unless a write was acknowledged, or a read shows that one committed. */
export function requireCommittedWrite(
  result: CheckResult,
  table: TransactionTable,
  history: History,
  initial: Json = null,
): CheckResult {
  const { size, status, firstOp, isWrite } = table;
  const hasWritten = (outcome: number, t: number): boolean =>
    outcome === OK && isWrite.subarray(firstOp[t], firstOp[t + 1]).includes(1);
  if (result.validity !== 'valid' || status.subarray(0, size).some(hasWritten)) return result;
  const showsWrite = (read: Json): boolean =>
    Array.isArray(read) && [null, [], initial].every((unwritten) => !sameValue(read[2] ?? null, unwritten));
  const witnesses = history.opsWhere(
    ({ type, value }) => type === 'ok' && Array.isArray(value) && value.some(showsWrite),
  );
  return witnesses.length > 0 ? result : nothingToCheck(result, noAcknowledgedWrite);
}
