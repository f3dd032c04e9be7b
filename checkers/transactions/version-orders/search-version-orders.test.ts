import { expect, it } from 'vitest';
import type { Json } from '../../json.ts';
import { concurrent } from '../differential/scripted-transactions.fixture.ts';
import { registerReads } from '../registers/register-reads.ts';
import { tableOfHistory } from '../table-of-history.ts';
import { neverStop } from '../work-limit.ts';
import type { OrderRules } from './intervals.ts';
import { searchVersionOrders } from './search-version-orders.ts';

function search(transactions: readonly (readonly Json[])[], rules: OrderRules) {
  const table = tableOfHistory(concurrent(transactions));
  return searchVersionOrders(table, registerReads(table), rules, neverStop).verdict;
}

it('allows two missed writes in a row under snapshot isolation only', () => {
  // T3 missed T1's write, and T1 missed T2's, which T3 saw.
  const transactions = [
    [['w', 'x', 1]],
    [
      ['r', 'y', null],
      ['r', 'x', 1],
      ['w', 'x', 2],
    ],
    [['w', 'y', 1]],
    [
      ['r', 'x', 1],
      ['r', 'y', 1],
    ],
  ];
  expect(search(transactions, { snapshots: true })).toBe('holds');
  expect(search(transactions, {})).toBe('broken');
});

it('allows no missed write between two writers of a key', () => {
  const lost = [1, 2].map((value) => [
    ['r', 'x', null],
    ['w', 'x', value],
  ]);
  expect(search(lost, { snapshots: true })).toBe('broken');
  expect(search(lost, {})).toBe('broken');
});
