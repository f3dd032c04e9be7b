// Transactions that are ordered only within each session, as isolation checkers record them.

import { maxOf } from '../../extremes.ts';
import { FormatError } from '../../history/history-file-error.ts';
import { canonicalJson, type Json } from '../../json.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';

export interface SessionOperation {
  readonly isWrite: boolean;
  readonly key: Json;
  /** Null for a read of a key that was never written. */
  readonly value: Json;
  readonly line: number;
}

export interface SessionTransaction {
  readonly isCommitted: boolean;
  readonly operations: readonly SessionOperation[];
}

/** By number or name of the session. */
export type Sessions = ReadonlyMap<number | string, readonly SessionTransaction[]>;

/** Adds the transactions. A read of 0 saw the initial value of its key, unless a transaction wrote 0. */
export function addSessions(sessions: Sessions, history: ImportedHistory): void {
  const written = new Set<string>();
  const zeros = operationsOnZero(sessions);
  for (const { key } of zeros.filter(isZeroWrite)) written.add(canonicalJson(key));
  history.hasSessionsOnly = true;
  const isInitial = ({ isWrite, key, value }: SessionOperation): boolean =>
    !isWrite && value === 0 && !written.has(canonicalJson(key));
  if (zeros.some(isInitial))
    history.notes.push('a read of 0 is treated as a read of a key that was never written');
  const rounds = Math.max(0, maxOf([...sessions.values()].map(({ length }) => length)));
  // Interleave the sessions: that is closer to real time than one session after the other.
  for (let round = 0; round < rounds; round++) {
    for (const isEnd of [false, true]) {
      for (const [session, transactions] of sessions) {
        const transaction = transactions[round];
        if (transaction !== undefined) addEvent(session, transaction, isEnd, isInitial, history);
      }
    }
  }
}

function addEvent(
  session: number | string,
  { isCommitted, operations }: SessionTransaction,
  isEnd: boolean,
  isInitial: (operation: SessionOperation) => boolean,
  history: ImportedHistory,
): void {
  const value = operations.map((operation): Json => {
    const { isWrite, key, value } = operation;
    if (isWrite) return [':w', key, value];
    return [':r', key, isEnd && isCommitted && !isInitial(operation) ? value : null];
  });
  const fields = new Map<string, Json>([
    ['process', session],
    ['type', isEnd ? (isCommitted ? 'ok' : 'fail') : 'invoke'],
    ['f', 'txn'],
    ['value', value],
  ]);
  history.addEvent(fields, { line: operations[0]?.line ?? 1 });
}

/** The committed reads and writes of 0. */
function operationsOnZero(sessions: Sessions): SessionOperation[] {
  const zeros: SessionOperation[] = [];
  for (const transactions of sessions.values()) {
    for (const { isCommitted, operations } of transactions)
      for (const each of operations) if (isCommitted && each.value === 0) zeros.push(each);
  }
  return zeros;
}

function isZeroWrite({ isWrite, value }: SessionOperation): boolean {
  return isWrite && value === 0;
}

/**
 * Removes a first transaction that writes 0 to all keys, which ran before the others. Throws a FormatError if
 * another transaction also writes 0 and that value was read.
 */
export function withoutInitialWrites(sessions: Sessions): Sessions {
  const [first] = sessions;
  const isInitial = first?.[1][0]?.operations.every(isZeroWrite) === true;
  const rest = isInitial ? new Map(sessions).set(first[0], first[1].slice(1)) : sessions;
  const operations = operationsOnZero(rest);
  const reads = new Set(operations.filter(({ isWrite }) => !isWrite).map(({ key }) => canonicalJson(key)));
  const ambiguous = operations.find((each) => isZeroWrite(each) && reads.has(canonicalJson(each.key)));
  if (ambiguous === undefined) return rest;
  throw new FormatError(
    `writes 0 to key ${canonicalJson(ambiguous.key)}, whose initial value is also 0, so reads of 0 are ambiguous; write a different value`,
    ambiguous,
  );
}

/** Parses an integer, but keeps it as a string if a double would lose digits. */
export function exactInteger(digits: string): number | string {
  const value = Number(digits);
  return Number.isSafeInteger(value) ? value : digits;
}
