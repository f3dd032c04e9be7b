// Atomic registers: plain ones, those with versions, strings with appends, and a map whose calls span several keys.

import type { Json } from '../../../../checkers/json.ts';
import {
  faked,
  type Generate,
  mismatch,
  ok,
  type Reply,
  type Request,
  simulated,
  update,
} from './simulate.ts';

export interface RegisterOptions {
  /** How a `cas` reports a mismatch. A `weak` one also declines some calls that match. Without this, there is no `cas`. */
  readonly cas?: 'found' | 'weak' | 'strict';
  /** The number of different values; by default each is unique. */
  readonly values?: number;
  readonly hasDeletes?: boolean;
}

export function registers({ cas, values, hasDeletes = false }: RegisterOptions = {}): Generate {
  return simulated(({ below, chance, key: anyKey, unique }) => {
    const state = new Map<string, number>();
    const newValue = (): number => (values === undefined ? unique() : below(values));
    const write = (key: string, value: number): Request =>
      update({ f: 'write', key, value }, () => state.set(key, value));

    function compareAndSet(key: string, from: number, to: number): Reply {
      const value = state.get(key);
      if (cas === 'weak' && (value !== from || chance(0.1))) return ok(false);
      if (value !== from)
        return cas === 'strict'
          ? { type: 'fail' }
          : { ...mismatch, found: value === undefined ? {} : { value } };
      state.set(key, to);
      return ok([from, to]);
    }

    return {
      next() {
        const key = anyKey();
        if (hasDeletes && chance(0.1)) return update({ f: 'delete', key }, () => state.delete(key));
        if (chance(0.5)) return { call: { f: 'read', key }, execute: () => ok(state.get(key)) };
        const [from, to] = [state.get(key), newValue()];
        if (cas === undefined || from === undefined || chance(0.5)) return write(key, to);
        return { call: { f: 'cas', key, value: [from, to] }, execute: () => compareAndSet(key, from, to) };
      },
      *violation() {
        const [key, old] = [anyKey(), newValue()];
        yield write(key, old);
        yield write(key, newValue());
        yield* ['pause', 'new-process'] as const;
        // A value that repeats may be current again, so the read then finds its key absent instead.
        yield faked({ f: 'read', key }, ok(values === undefined ? old : undefined));
      },
    };
  });
}

/** Each write raises the version by 1 to `maxStep`. */
export function versionedRegisters(maxStep: number): Generate {
  return simulated(({ below, chance, key: anyKey, unique }) => {
    const state = new Map<string, readonly [version: number, value: number]>();

    function store(key: string, value: number): number {
      const version = (state.get(key)?.[0] ?? 0) + 1 + below(maxStep);
      state.set(key, [version, value]);
      return version;
    }

    const write = (key: string, value: number): Request => ({
      call: { f: 'write', key, value: [null, value] },
      execute: () => ok([store(key, value), value]),
    });
    return {
      next() {
        const key = anyKey();
        if (chance(0.5)) return { call: { f: 'read', key }, execute: () => ok(state.get(key) ?? [0, null]) };
        const [from, to] = [state.get(key)?.[1], unique()];
        if (from === undefined || chance(0.5)) return write(key, to);
        return {
          call: { f: 'cas', key, value: [null, [from, to]] },
          execute: () => (state.get(key)?.[1] === from ? ok([store(key, to), [from, to]]) : mismatch),
        };
      },
      *violation() {
        const key = anyKey();
        yield write(key, unique());
        const old = state.get(key);
        yield write(key, unique());
        yield* ['pause', 'new-process'] as const;
        yield faked({ f: 'read', key }, ok(old));
      },
    };
  });
}

/** Gets, puts and appends, as MIT's key-value labs record them. */
export const strings: Generate = simulated(({ chance, key: anyKey, unique }) => {
  const state = new Map<string, string>();

  function write(f: 'put' | 'append', key: string): Request {
    const value = `x ${unique()} y`;
    return update({ f, key, value }, () =>
      state.set(key, f === 'put' ? value : (state.get(key) ?? '') + value),
    );
  }

  return {
    next() {
      const key = anyKey();
      if (chance(0.5)) return { call: { f: 'get', key }, execute: () => ok(state.get(key) ?? '') };
      return write(chance(0.1) ? 'put' : 'append', key);
    },
    *violation() {
      const key = anyKey();
      yield write('append', key);
      const old = state.get(key);
      yield write('append', key);
      yield* ['pause', 'new-process'] as const;
      yield faked({ f: 'get', key }, ok(old));
    },
  };
});

export const map: Generate = simulated(({ chance, key: anyKey, unique }) => {
  const state = new Map<string, number>();

  function write(keys: readonly string[]): Request {
    const entries = keys.map((key) => [key, unique()] as const);
    return update({ f: 'write', value: Object.fromEntries(entries) }, () => {
      for (const [key, value] of entries) state.set(key, value);
    });
  }

  const valuesOf = (keys: readonly string[]): Json =>
    Object.fromEntries(keys.map((key) => [key, state.get(key) ?? null]));
  return {
    next() {
      const keys = [...new Set([anyKey(), anyKey()])];
      if (chance(0.5)) return write(keys);
      return { call: { f: 'read', value: keys }, execute: () => ok(valuesOf(keys)) };
    },
    *violation() {
      const keys = [anyKey()];
      yield write(keys);
      const old = valuesOf(keys);
      yield write(keys);
      yield* ['pause', 'new-process'] as const;
      yield faked({ f: 'read', value: keys }, ok(old));
    },
  };
});
