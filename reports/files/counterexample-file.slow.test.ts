// A counterexample is a history of its own, which has the same violation for the same reason.

import { expect, it } from 'vitest';
import { budget, type Checker } from '../../checkers/checker.ts';
import { historyOf, randomOperations } from '../../checkers/consistency/every-explanation.fixture.ts';
import { keepsLevel } from '../../checkers/consistency/keeps-level.ts';
import { parseHistory } from '../../checkers/formats/read-history-file.ts';
import type { History } from '../../checkers/history/history.ts';
import { linearizable } from '../../checkers/linearizability/linearizable.ts';
import { modelNamed } from '../../checkers/objects/registry.ts';
import { randomTransactions } from '../../checkers/transactions/differential/random-transactions.fixture.ts';
import { historyOf as historyOfTransactions } from '../../checkers/transactions/differential/scripted-transactions.fixture.ts';
import { transactional } from '../../checkers/transactions/transactional.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { counterexampleLines } from './counterexample-file.ts';

const checkerOf = (name: string): Checker =>
  linearizable({ model: modelNamed(name)!.make(name === 'cas-register' ? 0 : undefined), threads: 0 });

/** Operations have other numbers and times in a history of their own. */
const reasonOf = (sentence = ''): string =>
  sentence.replaceAll(/\d+ µs earlier/gu, 'earlier').replaceAll(/operation \d+/gu, 'operation');

it.each<[string, Checker, (seed: number) => History]>([
  [
    'a register',
    checkerOf('cas-register'),
    (seed) => historyOf(randomOperations(seed, 'register', 8), 'register'),
  ],
  ['a set', checkerOf('set'), (seed) => historyOf(randomOperations(seed, 'set', 8), 'set')],
  ['a list', checkerOf('list'), (seed) => historyOf(randomOperations(seed, 'list', 8), 'list')],
  ['a guarantee', keepsLevel('set', 'causal'), (seed) => historyOf(randomOperations(seed, 'set', 6), 'set')],
  [
    'transactions',
    transactional(),
    (seed) => historyOfTransactions(randomTransactions(seed, 'registers'), 'registers'),
  ],
])('of %s', async (_, checker, historyWith) => {
  let found = 0;
  for (let seed = 1; seed <= 150; seed++) {
    const history = historyWith(seed);
    const result = await checker.check(history, budget({}));
    const lines = counterexampleLines({ history, result } as TestRun);
    if (lines === undefined) continue;
    found++;
    const again = await checker.check(parseHistory(lines, 'counterexample.jsonl').history, budget({}));
    const [before, after] = [result, again].map(({ counterexamples }) =>
      reasonOf(counterexamples?.[0]?.sentence),
    );
    expect(after, `seed ${seed}`).toBe(before);
  }
  expect(found).toBeGreaterThan(15);
});
