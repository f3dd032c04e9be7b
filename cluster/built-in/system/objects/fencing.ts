// A lock that a client takes over when it finds the same holder several times, and a register that accepts only the newest holder's
// writes.

import { type ObjectCalls, refused, transact } from './transact.ts';

/** A holder that is alive may lose the lock too: then the register refuses it. */
const triesBeforeTakeover = 3;

export const fencingCalls: ObjectCalls = (register) => {
  let found = { holder: '', tries: 0 };
  return async ({ f, key = '', value = null }, signal) => {
    const token = `${key} token`;
    if (f === 'acquire') {
      const then = [
        { op: 'write', key, value },
        { op: 'add', key: token, amount: 1 },
      ];
      const other = [{ op: 'read', key: token }];
      const taken = await transact(register, { if: [{ key, absent: true }], then, else: other }, signal);
      if ('outcome' in taken) return taken.outcome;
      if (taken.held) return { type: 'ok', value: taken.results[1]?.['value'] ?? null };
      const newest = taken.results[0]?.['value'] ?? null;
      const holder = JSON.stringify([key, newest]);
      found = { holder, tries: found.holder === holder ? found.tries + 1 : 1 };
      if (found.tries < triesBeforeTakeover) return refused('held', 'another client holds the lock');
      const over = await transact(register, { if: [{ key: token, value: newest }], then }, signal);
      if ('outcome' in over) return over.outcome;
      if (over.held) return { type: 'ok', value: over.results[1]?.['value'] ?? null };
      return refused('held', 'another client took over the lock');
    }
    const request =
      f === 'put'
        ? { if: [{ key: token, value }], then: [{ op: 'write', key: `${key} value`, value }] }
        : { if: [{ key, value }], then: [{ op: 'delete', key }] };
    const done = await transact(register, request, signal);
    if ('outcome' in done) return done.outcome;
    return done.held ? { type: 'ok' } : refused('not-held', 'another client has since taken the lock');
  };
};
