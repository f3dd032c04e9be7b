// Cases that random histories rarely show.

import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { historyOf, type ScriptedTransaction } from '../differential/scripted-transactions.fixture.ts';
import type { LevelVerdicts } from '../levels.ts';
import { tableOfHistory } from '../table-of-history.ts';
import { checkTransactions, transactional } from '../transactional.ts';

/** Appends a number to the list of a key, or reads the list. */
type Step = readonly [key: number, step: number | readonly number[]];

function transaction(
  [invoked, completed]: readonly [number, number],
  steps: readonly Step[],
  type: 'ok' | 'fail' = 'ok',
): ScriptedTransaction {
  const operations = steps.map(([key, step]) =>
    typeof step === 'number' ? { key, write: step } : { key, result: step },
  );
  return { operations, type, process: invoked, invoked, completed };
}

function verdictsOf(...transactions: readonly ScriptedTransaction[]): LevelVerdicts {
  return checkTransactions(tableOfHistory(historyOf(transactions, 'lists'))).verdicts;
}

async function sentencesOf(...transactions: readonly ScriptedTransaction[]): Promise<string> {
  const { counterexamples = [] } = await transactional().check(historyOf(transactions, 'lists'), budget({}));
  return counterexamples.map(({ sentence }) => sentence).join('\n');
}

it('finds a lost update whose elements were never read', () => {
  const verdicts = verdictsOf(
    transaction([0, 1], [[0, 1]]),
    transaction(
      [2, 4],
      [
        [0, [1]],
        [0, 2],
      ],
    ),
    transaction(
      [3, 5],
      [
        [0, [1]],
        [0, 3],
      ],
    ),
  );
  expect(verdicts.strongest).toEqual(['causal']);
  expect(verdicts.weakestBroken).toEqual(['repeatable-read', 'snapshot-isolation']);
});

it('follows the order of writes across the element of an aborted transaction', () => {
  const verdicts = verdictsOf(
    transaction(
      [0, 3],
      [
        [0, 1],
        [1, 1],
      ],
    ),
    transaction(
      [1, 4],
      [
        [0, 2],
        [1, 2],
      ],
    ),
    transaction([2, 5], [[0, 9]], 'fail'),
    transaction(
      [6, 7],
      [
        [0, [1, 9, 2]],
        [1, [2, 1]],
      ],
    ),
  );
  expect(verdicts.get('read-uncommitted')).toBe('broken');
});

it('prefers a lost update to other cycles, but not to an aborted append', async () => {
  const skew = [
    transaction(
      [0, 2],
      [
        [1, 1],
        [2, 1],
      ],
    ),
    transaction(
      [1, 3],
      [
        [1, [1]],
        [2, []],
      ],
    ),
  ];
  const lost = [
    transaction([4, 5], [[0, 1]]),
    transaction(
      [6, 8],
      [
        [0, [1]],
        [0, 3],
      ],
    ),
  ];
  const read = transaction([10, 11], [[0, [1, 2, 3]]]);
  expect(await sentencesOf(...skew, ...lost, transaction([7, 9], [[0, 2]]), read)).toContain('lost update');
  const sentences = await sentencesOf(...skew, ...lost, transaction([7, 9], [[0, 2]], 'fail'), read);
  expect(sentences).toContain('dirty update');
  expect(sentences).not.toContain('lost update');
});
