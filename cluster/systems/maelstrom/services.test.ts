// Each service keeps its promise, and shows in some runs that it promises no more: checked by the checkers for stores.

import { expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { keepsLevel } from '../../../checkers/consistency/keeps-level.ts';
import { HistoryBuilder } from '../../../checkers/history/history.ts';
import { builtInChecker } from '../../../checkers/registry.ts';
import { Stream } from '../../../harness/core/random.ts';
import { services } from './services.ts';

/** Clients that take turns, so that every stale answer shows. */
function historyOf(name: string, seed: number) {
  const service = services(Stream.of(seed))[name]!;
  const random = Stream.of(seed).fork('calls').source();
  const history = new HistoryBuilder();
  for (let n = 1; n <= 60; n++) {
    const process = random.integer(3);
    const isWrite = random.next() < 0.4;
    const call = { f: isWrite ? 'write' : 'read', key: 'k', process, time: n };
    history.append({ ...call, type: 'invoke', ...(isWrite && { value: n }) });
    const reply = service(`n${process}`, { type: call.f, key: 'k', ...(isWrite && { value: n }) });
    const value = isWrite ? n : reply['value'];
    history.append({ ...call, type: 'ok', ...(value !== undefined && { value }) });
  }
  return history.build();
}

const seeds = Array.from({ length: 20 }, (_, seed) => seed);

async function validities(name: string, level: 'linearizable' | 'sequential' | 'monotonic-reads') {
  const checker =
    level === 'linearizable'
      ? builtInChecker({ checker: 'linearizable', model: 'register' })!
      : keepsLevel('register', level);
  const found = await Promise.all(seeds.map((seed) => checker.check(historyOf(name, seed), budget({}))));
  return new Set(found.map(({ validity }) => validity));
}

it('lin-kv is linearizable', async () => {
  expect(await validities('lin-kv', 'linearizable')).toEqual(new Set(['valid']));
});

it('seq-kv is sequentially consistent, and answers from the past', async () => {
  expect(await validities('seq-kv', 'sequential')).toEqual(new Set(['valid']));
  expect(await validities('seq-kv', 'linearizable')).toContain('invalid');
});

it('lww-kv goes back to older values', async () => {
  expect(await validities('lww-kv', 'monotonic-reads')).toContain('invalid');
});

it('lin-tso counts up', () => {
  const next = services(Stream.of(1))['lin-tso']!;
  expect([1, 2, 3].map(() => next('n0', { type: 'ts' })['ts'])).toEqual([0, 1, 2]);
});

it.each(['lin-kv', 'seq-kv'])('%s refuses a cas with the codes of the protocol', (name) => {
  const service = services(Stream.of(1))[name]!;
  const cas = (from: number, to: number, more = {}) =>
    service('n0', { type: 'cas', key: [1], from, to, ...more });
  expect(service('n0', { type: 'read', key: [1], create_if_not_exists: true })).toMatchObject({ code: 20 });
  expect(cas(0, 1)).toMatchObject({ type: 'error', code: 20 });
  expect(cas(0, 1, { create_if_not_exists: true })).toEqual({ type: 'cas_ok' });
  expect(cas(0, 2)).toMatchObject({ type: 'error', code: 22 });
  expect(service('n0', { type: 'read', key: [1] })).toEqual({ type: 'read_ok', value: 1 });
  expect(service('n0', { type: 'delete', key: 1 })).toMatchObject({ type: 'error', code: 10 });
});
