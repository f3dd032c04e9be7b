import { expect, it } from 'vitest';
import type { Json } from '../../json.ts';
import { randomNumbers } from '../../random-numbers.ts';
import { concurrent } from '../differential/scripted-transactions.fixture.ts';
import { registerReads } from '../registers/register-reads.ts';
import { selectTransactions } from '../registers/select-transactions.ts';
import { tableOfHistory } from '../table-of-history.ts';
import { type Formula, formulaTransactions } from './formula-transactions.fixture.ts';
import type { OrderRules } from './intervals.ts';
import { searchVersionOrders } from './search-version-orders.ts';

function search(transactions: readonly (readonly Json[])[], rules: OrderRules) {
  const table = tableOfHistory(concurrent(transactions));
  const reads = registerReads(table);
  const decision = searchVersionOrders(table, reads, rules, () => false);
  if (decision.verdict === 'broken') {
    const proof = selectTransactions(
      table,
      reads,
      [...new Set(decision.findRows())].sort((a, b) => a - b),
    );
    expect(searchVersionOrders(proof, registerReads(proof), rules, () => false).verdict).toBe('broken');
  }
  return decision.verdict;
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

const variables = 4;

function isSatisfiable(formula: Formula): boolean {
  const isTrue = (literal: number, bits: number): boolean =>
    ((bits >> (Math.abs(literal) - 1)) & 1) === Number(literal > 0);
  return Array.from({ length: 2 ** variables }).some((_, bits) =>
    formula.every((clause) => clause.some((literal) => isTrue(literal, bits))),
  );
}

it('agrees with trying every assignment, on transactions that need many reversed guesses', () => {
  const random = randomNumbers(1);
  const literal = (): number => (1 + Math.floor(random() * variables)) * (random() < 0.5 ? 1 : -1);
  const found = new Set<string>();
  for (let i = 0; i < 40; i++) {
    const formula = Array.from({ length: 12 }, () => Array.from({ length: random() < 0.5 ? 2 : 3 }, literal));
    const shuffled = formulaTransactions(formula)
      .map((transaction) => ({ transaction, at: random() }))
      .sort((a, b) => a.at - b.at)
      .map(({ transaction }) => transaction);
    const verdict = search(shuffled, { snapshots: i % 2 === 0 });
    expect(verdict, JSON.stringify(formula)).toBe(isSatisfiable(formula) ? 'holds' : 'broken');
    found.add(verdict);
  }
  expect(found.size).toBe(2);
});
