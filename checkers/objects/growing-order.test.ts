import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { subhistoryOf } from '../linearizability/subhistory.ts';
import { growingOrder } from './growing-order.ts';
import { list } from './list/list-model.ts';
import { set } from './set/set-model.ts';

const algorithm = growingOrder('append-only-list', 'append');
const operation = (id: number, f: string, value: unknown, from: number, to: number) => ({
  id,
  process: id,
  call: f === 'read' ? { f } : { f, value: value as number },
  result: { value: value as number },
  invokedAt: from,
  completedAt: to,
});
const validityOf = (...operations: readonly ReturnType<typeof operation>[]) =>
  algorithm.decide(subhistoryOf(list(), operations), { budget: budget({}) }).validity;

it('puts confirmed appends that no read has after the longest read', () => {
  const concurrent = [operation(0, 'append', 1, 0, 9), operation(1, 'append', 2, 1, 8)];
  expect(validityOf(...concurrent, operation(2, 'read', [2], 2, 7))).toBe('valid');
});

it('gives repeated values their places in the longest read', () => {
  const appends = [7, 8, 7].map((value, i) => operation(i, 'append', value, 2 * i, 2 * i + 1));
  expect(validityOf(...appends, operation(3, 'read', [7, 8, 7], 6, 7))).toBe('valid');
});

it('orders the elements that one read of a set shows first by their invocations', () => {
  const adds = [9, 10].map((value, i) => operation(i, 'add', value, 2 * i, 2 * i + 1));
  const subhistory = subhistoryOf(set(), [...adds, operation(2, 'read', [10, 9], 4, 5)]);
  expect(growingOrder('growing-set', 'add').decide(subhistory, { budget: budget({}) }).validity).toBe(
    'valid',
  );
});
