import { expect, it } from 'vitest';
import type { Op } from '../../checkers/history/operation.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { largeKey } from '../facts/large-values/large-keys.ts';
import { type SizeSearch, startSearch } from '../facts/large-values/size-search.ts';
import type { Context } from '../generator/generator.ts';
import { sequence } from '../generator/sources.ts';
import { awaitingWrites, awaitWriteCall } from './await-write.ts';

const at = (ms: number): Context => ({
  time: ms * nanosPerMs,
  threads: ['nemesis'],
  free: ['nemesis'],
  processOf: () => 'nemesis',
  threadOf: () => 'nemesis',
});
const op = (type: Op['type'], f: string, node: string, process: Op['process'] = 0, value: unknown = 1) =>
  ({ type, f, node, process, value, time: nanosPerMs, index: 0 }) as Op;
const write = (node: string, type: Op['type'] = 'ok') => [
  op('invoke', 'write', node),
  op(type, 'write', node),
];
const cut = op('info', 'start-partition', '', 'nemesis', {
  status: 'applied',
  evidence: { grudge: { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] } },
});

/** The call that follows the wait at this time, after the events before and during the wait. */
function callAfter(
  before: readonly Op[],
  during: readonly Op[],
  ms = 2,
  search?: SizeSearch,
): string | undefined {
  let generator = awaitingWrites({
    nodes: ['n1', 'n2', 'n3'],
    writes: ['write'],
    timeoutMs: 5_000,
    sizeSearch: search,
  })(sequence([{ f: awaitWriteCall }, { f: 'heal' }]));
  for (const event of before) generator = generator.update(at(0), event);
  const waiting = generator.next(at(0));
  if (waiting.kind !== 'pending') throw new Error('it did not wait');
  generator = waiting.rest;
  for (const event of during) generator = generator.update(at(1), event);
  const next = generator.next(at(ms));
  return next.kind === 'op' ? next.op.call.f : undefined;
}

it('goes on once a node that is not cut off has acknowledged a write', () => {
  expect(callAfter([cut], write('n2'))).toBe('heal');
  expect(callAfter([cut, op('info', 'stop-partition', '', 'nemesis', {})], write('n1'))).toBe('heal');
});

it.each([
  ['a write on the old leader', [cut], write('n1')],
  ['a write that timed out', [], write('n2', 'info')],
  ['a read', [], [op('invoke', 'read', 'n2'), op('ok', 'read', 'n2')]],
  ['a write that began earlier', write('n2').slice(0, 1), write('n2').slice(1)],
])('keeps waiting after %s, until its time is up', (_, before, during) => {
  expect(callAfter(before, during)).toBeUndefined();
  expect(callAfter(before, during, 5_000)).toBe('heal');
});

it('waits for the last large value, for as long as each follows within the timeout', () => {
  const twoValues = startSearch({ largeValueBytes: 3e6, additions: ['size-search'] });
  const large = write('n2').map((each) => ({ ...each, key: largeKey(1) }));
  expect(callAfter([], [...write('n2'), ...large], 5_000, twoValues)).toBeUndefined();
  expect(callAfter([], large, 5_001, twoValues)).toBe('heal');
  expect(callAfter([], [...large, ...large], 2, twoValues)).toBe('heal');
});
