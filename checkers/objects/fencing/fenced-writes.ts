// Checks that a lock with fencing tokens protects a register: tokens grow, and once a holder has written, no write of an earlier
// one is accepted. Several clients may believe that they hold the lock.

import { countWrites } from '../../evidence/count-writes.ts';
import { objectCalls } from '../../evidence/object-calls.ts';
import type { Operation } from '../../history/operation.ts';
import { actor, earlier } from '../../linearizability/explain/explanation.ts';
import { isInteger } from '../counter/amount.ts';
import type { Anomalies, ObjectAnalysis, ObjectOperations } from '../object-checker.ts';
import { allowedCalls } from '../unsupported-input.ts';

export const fencedWrites: ObjectAnalysis = {
  name: 'fencing',
  kinds: ['stale', 'reused'],
  counts: ['writes'],
  promise: 'no write from a stale lock holder was accepted',
  refuses: allowedCalls(
    'fenced register',
    { acquire: undefined, put: 'its token, an integer', release: undefined },
    ({ value }) => isInteger(value),
    { acquire: { allowed: 'its token, an integer', fits: isInteger } },
  ),
  analyse: analyseFencing,
  countWrites: (history) => countWrites(history, objectCalls.fencing),
};

function analyseFencing({ history, operations }: ObjectOperations, found: Anomalies): string | undefined {
  const done = (f: string) => operations.filter(({ call, result }) => call.f === f && result !== undefined);
  const writes = done('put');
  found.count('writes', writes.length);
  const before = ({ operation, newest }: Stale): string =>
    `though${earlier(history, newest.operation, operation)} ${actor(newest.operation)} had`;
  for (const stale of withOlderToken(writes, ({ call }) => Number(call.value), false)) {
    const { operation, token, newest } = stale;
    found.find('stale', () => ({
      shape: 'stale-write',
      title: 'write accepted from a stale lock holder',
      happened: `${actor(operation)} accepted a write with token ${token}, ${before(stale)} accepted one with token ${newest.token}`,
      because: [
        `after a write with token ${newest.token}, only tokens of ${newest.token} or higher may write`,
      ],
      operations: [newest.operation, operation],
      evidence: { found: String(token), least: newest.token },
    }));
  }
  const acquires = done('acquire').filter(({ result }) => result?.value !== undefined);
  const tokenOf = ({ result }: Operation): number => Number(result?.value);
  const older = withOlderToken(acquires, tokenOf, true);
  for (const reused of older) {
    const { operation, token, newest } = reused;
    found.find('reused', () => ({
      shape: 'token-went-back',
      title: 'fencing token did not increase',
      happened: `${actor(operation)} issued token ${token}, ${before(reused)} issued ${newest.token}`,
      because: ['each holder must get a larger token than all earlier holders'],
      operations: [newest.operation, operation],
      evidence: { found: String(token), least: newest.token + 1 },
    }));
  }
  const counted = new Set(older.map(({ operation }) => operation));
  const holders = new Map<number, Operation>();
  for (const operation of acquires) {
    const token = tokenOf(operation);
    const first = holders.get(token) ?? operation;
    holders.set(token, first);
    if (first === operation || counted.has(operation)) continue;
    found.find('reused', () => ({
      shape: 'token-went-back',
      title: 'fencing token issued twice',
      happened: `${actor(first)} and ${actor(operation)} both issued token ${token}, to concurrent acquires`,
      because: ['each holder must get a larger token than all earlier holders'],
      operations: [first, operation],
      evidence: { found: String(token), least: token + 1 },
    }));
  }
  return writes.length === 0 ? 'no write was accepted' : undefined;
}

interface WithToken {
  readonly operation: Operation;
  readonly token: number;
}

type Stale = WithToken & { readonly newest: WithToken };

/** Operations that began after one with a newer token had completed, or with `orSame` the same. */
function withOlderToken(
  operations: readonly Operation[],
  tokenOf: (operation: Operation) => number,
  orSame: boolean,
): Stale[] {
  const all = operations.map((operation) => ({ operation, token: tokenOf(operation) }));
  const byEnd = all.toSorted((a, b) => a.operation.completedAt - b.operation.completedAt);
  let ended = 0;
  let newest: WithToken | undefined;
  return all.flatMap((each) => {
    for (let next = byEnd[ended]; next !== undefined; next = byEnd[++ended]) {
      if (next.operation.completedAt > each.operation.invokedAt) break;
      if (newest === undefined || next.token > newest.token) newest = next;
    }
    const isOld =
      newest !== undefined && (each.token < newest.token || (orSame && each.token === newest.token));
    return newest !== undefined && isOld ? [{ ...each, newest }] : [];
  });
}
