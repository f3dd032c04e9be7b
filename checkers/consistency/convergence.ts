// Checks whether all nodes returned the same value some time after an object's last write and the last fault.

import type { Convergence } from '../consistency-report.ts';
import type { History } from '../history/history.ts';
import type { RegisterReads } from '../transactions/registers/register-reads.ts';
import { NEVER, type TransactionTable } from '../transactions/transaction-table.ts';
import type { CertainWrites } from './certain-writes.ts';

/** The time that nodes get to catch up. */
const settlingNanos = 1e9;

/**
 * `healed` is the event after which no fault was active. If nodes are unknown, clients are compared instead.
 */
export function convergence(
  history: History,
  { size, firstOp, isWrite, invoked, completed, process }: TransactionTable,
  { source }: RegisterReads,
  { certainAt }: CertainWrites,
  healed: number,
): Convergence {
  const keys = history.raw.columns.key;
  /** By object, as the dictionary number of its key: when its last write had taken effect. */
  const settled = new Map<number, number>();
  for (let t = 0; t < size; t++) {
    const key = keys[invoked[t]!]!;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (isWrite[op] === 0 || certainAt[op] === NEVER) continue;
      settled.set(key, Math.max(settled.get(key) ?? healed, certainAt[op]!));
    }
  }
  const lastReads = new Map<string | undefined, Map<string | number, number>>();
  for (let t = 0; t < size; t++) {
    const isRead = firstOp[t]! < firstOp[t + 1]! && isWrite[firstOp[t]!] === 0 && completed[t] !== NEVER;
    if (!isRead) continue;
    const changed = settled.get(keys[invoked[t]!]!) ?? healed;
    const since = changed < 0 ? 0 : history.time(Math.min(changed, history.length - 1)) + settlingNanos;
    if (changed >= history.length || history.time(invoked[t]!) < since) continue;
    const byNode = lastReads.getOrInsertComputed(history.key(invoked[t]!), () => new Map());
    byNode.set(history.node(invoked[t]!) ?? process[t]!, t);
  }
  const checked = [...lastReads].filter(([, byNode]) => byNode.size > 1);
  const apart = checked.flatMap(([key, byNode]) => {
    const [first, ...others] = byNode.values() as Iterable<number>;
    const other = others.find((t) => !isSame(first!, t));
    return other === undefined ? [] : [{ key, reads: [invoked[first!]!, invoked[other]!] as const }];
  });
  return { judged: checked.length, apart };

  function isSame(a: number, b: number): boolean {
    const count = firstOp[a + 1]! - firstOp[a]!;
    if (count !== firstOp[b + 1]! - firstOp[b]!) return false;
    for (let i = 0; i < count; i++) if (source[firstOp[a]! + i] !== source[firstOp[b]! + i]) return false;
    return true;
  }
}
