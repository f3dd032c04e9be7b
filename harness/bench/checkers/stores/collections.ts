// Sets and lists, which are read as a whole, and queues and stacks, whose elements are taken out.

import { faked, type Generate, ok, type Request, simulated, update } from './simulate.ts';

/** Bounds the reads of a collection that is never replaced, so that the file's size is proportional to its operations. */
const MAX_READS_PER_KEY = 20;
const LAG_ELEMENTS = 3;

export interface GrowingOptions {
  readonly f: 'add' | 'append';
  /** Some reads miss the newest elements. */
  readonly hasStaleReads?: boolean;
}

/** The violation is an element that is acknowledged, and then lost. */
export function growingCollections({ f, hasStaleReads = false }: GrowingOptions): Generate {
  return simulated(({ shape, chance, key: anyKey, unique }) => {
    const state = new Map<string, number[]>();
    const operationsPerKey = Math.min(shape.operationsPerKey, shape.operations / shape.keys);
    const read = (key: string, end?: number): Request => ({
      call: { f: 'read', key },
      execute: () => ok(state.get(key)?.slice(0, end) ?? []),
    });
    return {
      next() {
        const key = anyKey();
        if (chance(Math.min(0.5, MAX_READS_PER_KEY / operationsPerKey)))
          return read(key, hasStaleReads && chance(0.5) ? -LAG_ELEMENTS : undefined);
        const value = unique();
        return update({ f, key, value }, () => state.getOrInsert(key, []).push(value));
      },
      *violation() {
        const key = anyKey();
        yield* [faked({ f, key, value: unique() }), 'pause', 'new-process', read(key)];
      },
      closing: () => state.keys().map((key) => read(key)),
    };
  });
}

/** Sets of a few elements, which come and go. */
export const changingSets: Generate = simulated(({ below, chance, key: anyKey }) => {
  const elements = 5;
  const state = new Map<string, Set<number>>();
  return {
    next() {
      const [key, value] = [anyKey(), below(elements)];
      const set = state.getOrInsert(key, new Set());
      if (chance(0.1)) return { call: { f: 'read', key }, execute: () => ok([...set]) };
      if (chance(0.4)) return { call: { f: 'contains', key, value }, execute: () => ok(set.has(value)) };
      if (chance(0.5)) return { call: { f: 'remove', key, value }, execute: () => ok(set.delete(value)) };
      return { call: { f: 'add', key, value }, execute: () => ok(set.size < set.add(value).size) };
    },
    *violation() {
      const element = { key: anyKey(), value: elements };
      yield faked({ f: 'add', ...element }, ok(true));
      yield* ['pause', 'new-process', faked({ f: 'contains', ...element }, ok(false))];
    },
  };
});

export interface BacklogOptions {
  readonly order: 'queue' | 'stack';
  /** The violation is an element that was never put in, rather than two elements in the wrong order. */
  readonly inventsElement?: boolean;
  /** Some elements are delivered twice. */
  readonly hasRedeliveries?: boolean;
}

/** One queue or stack, which tends to grow in the first half of the history, and to shrink in the second. */
export function backlog({
  order,
  inventsElement = false,
  hasRedeliveries = false,
}: BacklogOptions): Generate {
  const [put, take] = order === 'queue' ? (['enqueue', 'dequeue'] as const) : (['push', 'pop'] as const);
  return simulated(({ shape, chance, unique }) => {
    const elements: number[] = [];
    let head = 0;
    let calls = 0;

    function takeOne(): number | undefined {
      if (order === 'stack') return elements.pop();
      if (head === elements.length) return undefined;
      return elements[hasRedeliveries && chance(0.05) ? head : head++];
    }

    const taking: Request = { call: { f: take }, execute: () => ok(takeOne()) };
    return {
      next() {
        if (chance(calls++ < shape.operations / 2 ? 0.4 : 0.6)) return taking;
        const value = unique();
        return update({ f: put, value }, () => elements.push(value));
      },
      *violation() {
        const values = [unique(), unique()];
        if (!inventsElement) yield* values.map((value) => faked({ f: put, value }));
        yield* (order === 'queue' ? values.toReversed() : values).map((value) =>
          faked({ f: take }, ok(value)),
        );
      },
      *closing() {
        while (head < elements.length) yield taking;
        yield taking;
      },
    };
  });
}
