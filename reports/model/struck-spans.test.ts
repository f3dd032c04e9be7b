import { expect, it } from 'vitest';
import { History, type NewOp } from '../../checkers/history/history.ts';
import { struckSpans } from './struck-spans.ts';

const bands = [{ name: 'power', from: ['power-off'], to: ['power-on'], colour: '' }];

function startWithWriteAt(node: string, seen = {}): number | undefined {
  const value = { status: 'applied', evidence: { targets: ['db'], nodes: { db: { now: 'dead', ...seen } } } };
  const ops: NewOp[] = [
    { process: 'nemesis', type: 'invoke', f: 'power-off', time: 10 },
    { process: 0, node, type: 'invoke', f: 'write', value: 1, time: 20 },
    { process: 0, node, type: 'ok', f: 'write', value: 1, time: 30 },
    { process: 'nemesis', type: 'info', f: 'power-off', value, time: 40 },
  ];
  return struckSpans(History.of(ops), bands)[0]?.from;
}

it('one that waited for its moment begins when its call ends', () => {
  expect(startWithWriteAt('app', { struckAtEnd: true })).toBe(40);
});

it('a power loss begins after the last answer of its node', () => {
  expect(startWithWriteAt('db')).toBe(30);
  expect(startWithWriteAt('app')).toBe(10);
});
