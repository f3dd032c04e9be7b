// Computes the time by which each write had definitely taken effect.

import type { RegisterReads } from '../transactions/registers/register-reads.ts';
import { NEVER, type TransactionTable } from '../transactions/transaction-table.ts';

export interface CertainWrites {
  /** By write: the event at which it was acknowledged or its value was first read, whichever came first. */
  readonly certainAt: Int32Array;
  /** By write: the completion event of the last read that saw it; -1 if none did. */
  readonly lastSeenAt: Int32Array;
}

export function certainWrites(
  { opCount, isWrite, completed }: TransactionTable,
  { source, transactionOf }: RegisterReads,
): CertainWrites {
  const certainAt = new Int32Array(opCount).fill(NEVER);
  const lastSeenAt = new Int32Array(opCount).fill(-1);
  for (let op = 0; op < opCount; op++) {
    const end = completed[transactionOf[op]!]!;
    const write = isWrite[op] === 1 ? op : source[op]!;
    if (write < 0) continue;
    certainAt[write] = Math.min(certainAt[write]!, end);
    if (write !== op && end !== NEVER) lastSeenAt[write] = Math.max(lastSeenAt[write]!, end);
  }
  return { certainAt, lastSeenAt };
}
