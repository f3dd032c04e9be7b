// Stores with one simple guarantee each: unique IDs, echoes, a bank's total, and a log's offsets.

import { faked, type Generate, mismatch, ok, type Request, simulated } from './simulate.ts';

const ACCOUNTS = 8;
const MAX_TRANSFER = 5;
const MAX_POLLED_RECORDS = 16;

export const ids: Generate = simulated(({ unique }) => ({
  next: () => ({ call: { f: 'generate' }, execute: () => ok(unique()) }),
  *violation() {
    const generate = faked({ f: 'generate' }, ok(unique()));
    yield* [generate, 'pause', 'new-process', generate];
  },
}));

export const echoes: Generate = simulated(({ unique }) => ({
  next: () => faked({ f: 'echo', value: `echo ${unique()}` }),
  violation: () => [faked({ f: 'echo', value: `echo ${unique()}` }, ok('another text'))],
}));

export const bank: Generate = simulated(({ below, chance }) => {
  const balances = Array.from({ length: ACCOUNTS }, (_, account): number => (account === 0 ? 100 : 0));
  const byAccount = (): Record<string, number> => Object.fromEntries(balances.entries());
  return {
    opening: () => [faked({ f: 'open', value: byAccount() })],
    next() {
      if (chance(0.5)) return { call: { f: 'read' }, execute: () => ok(byAccount()) };
      const from = below(ACCOUNTS);
      const to = (from + 1 + below(ACCOUNTS - 1)) % ACCOUNTS;
      const value = { from: `${from}`, to: `${to}`, amount: 1 + below(MAX_TRANSFER) };
      return {
        call: { f: 'transfer', value },
        execute() {
          if (balances[from]! < value.amount) return mismatch;
          balances[from]! -= value.amount;
          balances[to]! += value.amount;
          return ok(value);
        },
      };
    },
    *violation() {
      yield faked({ f: 'read' }, ok({ ...byAccount(), 0: balances[0]! + 1 }));
    },
  };
});

export const logs: Generate = simulated(({ chance, key: anyKey, unique }) => {
  const state = new Map<string, { readonly records: [offset: number, value: number][]; polled: number }>();
  const logOf = (key: string): NonNullable<ReturnType<typeof state.get>> =>
    state.getOrInsert(key, { records: [], polled: 0 });

  function send(key: string): Request {
    const [{ records }, value] = [logOf(key), unique()];
    return { call: { f: 'send', key, value }, execute: () => ok(records.push([records.length, value]) - 1) };
  }

  function poll(key: string, from: number): Request {
    const log = logOf(key);
    return {
      call: { f: 'poll', key, value: from },
      execute() {
        const records = log.records.slice(from, from + MAX_POLLED_RECORDS);
        log.polled = Math.max(log.polled, from + records.length);
        return ok(records);
      },
    };
  }

  return {
    next() {
      const key = anyKey();
      return chance(0.6) ? send(key) : poll(key, logOf(key).polled);
    },
    *violation() {
      const key = anyKey();
      // The next record takes the offset of this one, which is lost.
      yield faked({ f: 'send', key, value: unique() }, ok(logOf(key).records.length));
      yield send(key);
    },
    *closing() {
      for (const [key, { records }] of state)
        for (let from = 0; from < records.length; from += MAX_POLLED_RECORDS) yield poll(key, from);
    },
  };
});
