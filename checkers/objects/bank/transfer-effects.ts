// Detects a bank whose transfers have no visible effect. Its total never changes, so the total alone would accept it.

import type { Operation } from '../../history/operation.ts';
import { canonicalJson } from '../../json.ts';
import { type Members, memberName, membersOf } from '../map/map-members.ts';

/**
 * Whether all reads returned the same balances, although the transfers between the first read and the last one moved money. Reads may be
 * stale under a weak isolation level, so this is not a violation.
 */
export function transfersHadNoEffect(
  operations: readonly Operation[],
  reads: readonly (readonly [read: Operation, accounts: Members])[],
): boolean {
  const [first, last] = [reads.at(0), reads.at(-1)];
  if (first === undefined || last === undefined) return false;
  const balances = canonicalJson(first[1]);
  if (reads.some(([, accounts]) => canonicalJson(accounts) !== balances)) return false;
  const net = new Map<string, number>();
  for (const { call, invokedAt, completedAt } of operations) {
    if (call.f !== 'transfer' || invokedAt < first[0].completedAt || completedAt > last[0].invokedAt)
      continue;
    const { from, to, amount } = Object.fromEntries(
      (membersOf(call.value) ?? []).map(([name, value]) => [name.replace(/^:/, ''), value]),
    );
    if (from === undefined || to === undefined || typeof amount !== 'number') continue;
    net.set(memberName(from), (net.get(memberName(from)) ?? 0) - amount);
    net.set(memberName(to), (net.get(memberName(to)) ?? 0) + amount);
  }
  return [...net.values()].some((change) => change !== 0);
}
