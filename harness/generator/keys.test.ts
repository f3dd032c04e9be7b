import { expect, test } from 'vitest';
import type { Op } from '../../checkers/history/operation.ts';
import { Stream } from '../core/random.ts';
import { untilOk } from './feedback.ts';
import { pipe } from './generator.ts';
import { concurrentKeys } from './keys.ts';
import { imperfect, invocations, perfect, quick } from './simulate.ts';
import { none, repeat } from './sources.ts';
import { eachThread, onClients } from './threads.ts';

const stream = Stream.of(3);
const key = (n: number) => `k${n}`;
const first = (count: number) => (n: number) => (n < count ? key(n) : undefined);

function byKey(ops: readonly Op[]): Map<string, Op[]> {
  const groups = new Map<string, Op[]>();
  for (const op of ops) groups.set(op.key ?? '', [...(groups.get(op.key ?? '') ?? []), op]);
  return groups;
}

test('each group of threads works on one key at a time', () => {
  const plan = concurrentKeys({
    keys: first(3),
    threadsPerKey: 2,
    stream,
    plan: () => repeat({ f: 'read' }, 3),
  });
  const ops = invocations(perfect(pipe(plan, onClients), { threads: 4 }));
  expect([...byKey(ops).keys()].toSorted()).toEqual(['k0', 'k1', 'k2']);
  for (const [name, its] of byKey(ops)) {
    expect(its, name).toHaveLength(3);
    expect(new Set(its.map((op) => Math.floor(Number(op.process) / 2))).size, name).toBe(1);
  }
});

test('keys are taken in order, each one once, also when calls fail', () => {
  const plan = concurrentKeys({ keys: key, threadsPerKey: 3, stream, plan: () => repeat({ f: 'w' }, 5) });
  const ops = invocations(imperfect(pipe(plan, onClients), { threads: 9, maxOps: 500 }));
  const order = [...new Set(ops.map((op) => Number(op.key?.slice(1))))];
  for (const [place, n] of order.entries()) expect(Math.abs(n - place)).toBeLessThan(3);
  const counts = [...byKey(ops).values()].map((its) => its.length);
  expect(counts.slice(0, -3).every((count) => count === 5)).toBe(true);
});

test('a key receives only its own events, also while calls of the former key are open', () => {
  const plan = concurrentKeys({
    keys: first(4),
    threadsPerKey: 2,
    stream,
    plan: () => eachThread(untilOk(repeat({ f: 'read' }))),
  });
  const ops = imperfect(pipe(plan, onClients), { threads: 2 });
  for (const name of ['k0', 'k1', 'k2', 'k3']) {
    expect(
      ops.filter((op) => op.key === name && op.type === 'ok'),
      name,
    ).toHaveLength(2);
  }
});

test('a number of threads that is not a multiple of the group size is refused', () => {
  const plan = concurrentKeys({ keys: key, threadsPerKey: 4, stream, plan: () => repeat({ f: 'read' }) });
  expect(() => quick(pipe(plan, onClients), { threads: 10 })).toThrow(
    'concurrency 10 must be a multiple of 4, the number of threads per key',
  );
});

test('an endless series of keys without calls is an error', () => {
  const plan = concurrentKeys({ keys: key, threadsPerKey: 1, stream, plan: () => none });
  expect(() => quick(pipe(plan, onClients))).toThrow('produced no calls');
});
