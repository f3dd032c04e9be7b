// A lock in one register, which holds its owner, with a counter beside it for fencing tokens.

import { type ObjectCalls, refused, transact } from './transact.ts';

export const lockCalls: ObjectCalls =
  (register) =>
  async ({ f, key = '', value: owner = null }, signal) => {
    if (f === 'acquire') {
      const then = [
        { op: 'write', key, value: owner },
        { op: 'add', key: `${key} token`, amount: 1 },
      ];
      const taken = await transact(register, { if: [{ key, absent: true }], then }, signal);
      if ('outcome' in taken) return taken.outcome;
      return taken.held
        ? { type: 'ok', value: taken.results[1]?.['value'] ?? null }
        : refused('held', 'another client holds the lock');
    }
    const released = await transact(
      register,
      { if: [{ key, value: owner }], then: [{ op: 'delete', key }] },
      signal,
    );
    if ('outcome' in released) return released.outcome;
    return released.held ? { type: 'ok' } : refused('not-held', 'this client does not hold the lock');
  };
