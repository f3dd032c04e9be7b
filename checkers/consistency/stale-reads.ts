// Measures the staleness of reads. A read is stale if a newer write had definitely taken effect before it began, and other
// reads still saw that write or a later one. A write that no read saw again was lost, which is not staleness.

import { firstIndex } from '../first-index.ts';
import type { History } from '../history/history.ts';
import { INITIAL, type RegisterReads, SKIP } from '../transactions/registers/register-reads.ts';
import { NEVER, type TransactionTable } from '../transactions/transaction-table.ts';
import type { CertainWrites } from './certain-writes.ts';

export interface StaleRead {
  /** The index of the read's invocation. */
  readonly id: number;
  /** The time since the first newer write took effect. */
  readonly nanos: number;
  /** The number of newer writes, up to {@link maxVersions}. */
  readonly versions: number;
}

export const maxVersions = 1000;

export function staleReads(
  history: History,
  table: TransactionTable,
  reads: RegisterReads,
  certain: CertainWrites,
  /** Invocations of reads that certainly missed a write. */
  known: ReadonlySet<number> = new Set(),
): StaleRead[] {
  const { size, firstOp, isWrite, opKey, invoked } = table;
  const { source, transactionOf } = reads;
  const { certainAt, lastSeenAt } = certain;
  const writesOf = writesByKey(table, reads, certain);
  const { firstCertainAt, nextCertainAt } = replacements(table, writesOf, certain);
  const found: StaleRead[] = [];
  for (let t = 0; t < size; t++) measure(t);
  return found;

  function measure(t: number): void {
    const began = invoked[t]!;
    let since = NEVER;
    let versions = 0;
    let isLagging = false;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (isWrite[op] === 1 || source[op] === SKIP) continue;
      const isInitial = source[op] === INITIAL;
      if ((isInitial ? firstCertainAt[opKey[op]!]! : nextCertainAt[source[op]!]!) >= began) continue;
      const from = isInitial ? -1 : certainAt[source[op]!]!;
      const writes = writesOf[opKey[op]!]!;
      for (let i = countCertain(writes, began) - 1; i >= 0 && versions < maxVersions; i--) {
        const write = writes[i]!;
        if (certainAt[write]! <= from) break;
        if (invoked[transactionOf[write]!]! <= from) continue;
        versions++;
        since = Math.min(since, certainAt[write]!);
        if (lastSeenAt[write]! > began) isLagging = true;
      }
    }
    if (isLagging || (versions > 0 && known.has(began))) {
      found.push({ id: began, nanos: history.time(began) - history.time(since), versions });
    }
  }

  function countCertain(writes: readonly number[], before: number): number {
    return firstIndex(writes.length, (at) => certainAt[writes[at]!]! >= before);
  }
}

/** In the order in which they had taken effect. */
function writesByKey(
  { keyCount, opCount, isWrite, opKey }: TransactionTable,
  { source }: RegisterReads,
  { certainAt }: CertainWrites,
): readonly (readonly number[])[] {
  const writesOf: number[][] = Array.from({ length: keyCount }, () => []);
  for (let op = 0; op < opCount; op++) {
    if (isWrite[op] === 1 && source[op] !== SKIP) writesOf[opKey[op]!]!.push(op);
  }
  return writesOf.map((writes) => writes.sort((a, b) => certainAt[a]! - certainAt[b]!));
}

/** By key: when its first write had taken effect. By write: when the next one of its key had. */
function replacements(
  { keyCount, opCount }: TransactionTable,
  writesOf: readonly (readonly number[])[],
  { certainAt }: CertainWrites,
): Record<'firstCertainAt' | 'nextCertainAt', Int32Array> {
  const firstCertainAt = new Int32Array(keyCount).fill(NEVER);
  const nextCertainAt = new Int32Array(opCount).fill(NEVER);
  writesOf.forEach((writes, key) => {
    if (writes.length > 0) firstCertainAt[key] = certainAt[writes[0]!]!;
    for (let i = 1; i < writes.length; i++) nextCertainAt[writes[i - 1]!] = certainAt[writes[i]!]!;
  });
  return { firstCertainAt, nextCertainAt };
}
