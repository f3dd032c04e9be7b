// A bank with one register per account. A transfer reads the balance, and commits only if it has not changed since.

import type { Json } from '../../../../checkers/json.ts';
import type { JsonObject } from '../../client/json-object.ts';
import { type ObjectCalls, refused, transact } from './transact.ts';

/** The register with the names of all accounts. */
const list = 'accounts';
const keyOf = (account: string): string => `account ${account}`;

export const bankCalls: ObjectCalls = (register) => {
  let accounts: readonly string[] = [];
  return async ({ f, value }, signal) => {
    if (f === 'open') {
      const balances = Object.entries(value as JsonObject);
      const then = [
        { op: 'write', key: list, value: balances.map(([account]) => account) },
        ...balances.map(([account, balance]) => ({ op: 'write', key: keyOf(account), value: balance })),
      ];
      const opened = await transact(register, { if: [{ key: list, absent: true }], then }, signal);
      return 'outcome' in opened ? opened.outcome : { type: 'ok' };
    }
    if (f === 'read') {
      if (accounts.length === 0) {
        const found = await register.invoke({ f: 'read', key: list }, signal);
        if (found.type !== 'ok') return found;
        accounts = (found.value ?? []) as readonly string[];
      }
      const then = accounts.map((account) => ({ op: 'read', key: keyOf(account) }));
      const found = await transact(register, { then }, signal);
      if ('outcome' in found) return { type: 'fail', error: found.outcome.error ?? { code: 'not-read' } };
      const balances = accounts.map((account, i) => [account, found.results[i]?.['value'] ?? null]);
      return { type: 'ok', value: Object.fromEntries(balances) as Json };
    }
    const { from, to, amount } = value as { from: string; to: string; amount: number };
    const found = await transact(register, { then: [{ op: 'read', key: keyOf(from) }] }, signal);
    if ('outcome' in found) return { type: 'fail', error: found.outcome.error ?? { code: 'not-read' } };
    const [{ value: balance, version = 0 } = {}] = found.results;
    if (typeof balance !== 'number' || balance < amount) {
      return refused('too-low', `account ${from} has only ${JSON.stringify(balance)}`);
    }
    const then = [
      { op: 'add', key: keyOf(from), amount: -amount },
      { op: 'add', key: keyOf(to), amount },
    ];
    const moved = await transact(register, { if: [{ key: keyOf(from), version }], then }, signal);
    if ('outcome' in moved) return moved.outcome;
    return moved.held ? { type: 'ok' } : refused('conflict', 'the balance changed concurrently');
  };
};
