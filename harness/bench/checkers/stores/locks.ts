// Locks, and a register that rejects the writes of a lock's earlier holders.

import { faked, type Generate, mismatch, ok, type Request, simulated } from './simulate.ts';

export function locks({ hasTokens }: { readonly hasTokens: boolean }): Generate {
  return simulated(({ key: anyKey, unique }) => {
    const holders = new Map<string, string>();
    const granted = (owner: string): ReturnType<typeof ok> => ok(hasTokens ? unique() : owner);

    const acquire = (key: string, owner: string): Request => ({
      call: { f: 'acquire', key, value: owner },
      execute() {
        if (holders.has(key)) return mismatch;
        holders.set(key, owner);
        return granted(owner);
      },
    });
    const release = (key: string, owner: string): Request => ({
      call: { f: 'release', key, value: owner },
      execute() {
        if (holders.get(key) !== owner) return mismatch;
        holders.delete(key);
        return ok(owner);
      },
    });
    return {
      next({ client }) {
        const owner = `c${client}`;
        const [held] = holders.entries().find(([, holder]) => holder === owner) ?? [];
        return held === undefined ? acquire(anyKey(), owner) : release(held, owner);
      },
      *violation() {
        const key = anyKey();
        for (const owner of ['first', 'second'])
          yield* ['new-process', faked({ f: 'acquire', key, value: owner }, granted(owner))] as const;
      },
    };
  });
}

export const fencedRegisters: Generate = simulated(({ chance, key: anyKey, unique }) => {
  const newestTokens = new Map<string, number>();
  const leases = new Map<number, { readonly key: string; readonly token: number }>();

  const acquire = (key: string, client: number): Request => ({
    call: { f: 'acquire', key, value: `c${client}` },
    execute() {
      const token = unique();
      leases.set(client, { key, token });
      return ok(token);
    },
  });
  const put = (key: string, token: number): Request => ({
    call: { f: 'put', key, value: token },
    execute() {
      if (token < (newestTokens.get(key) ?? 0)) return mismatch;
      newestTokens.set(key, token);
      return ok(token);
    },
  });
  return {
    next({ client }) {
      const lease = leases.get(client);
      if (lease === undefined) return acquire(anyKey(), client);
      if (chance(0.7)) return put(lease.key, lease.token);
      leases.delete(client);
      return faked({ f: 'release', key: lease.key, value: `c${client}` });
    },
    *violation() {
      const [key, older, newer] = [anyKey(), unique(), unique()];
      yield faked({ f: 'acquire', key, value: 'first' }, ok(older));
      yield faked({ f: 'acquire', key, value: 'second' }, ok(newer));
      yield* [put(key, newer), 'pause', faked({ f: 'put', key, value: older })];
    },
  };
});
