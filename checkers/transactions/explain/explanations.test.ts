// Every violation names its transactions, and the explanation holds for each order that the history allows.

import { expect, it } from 'vitest';
import { budget, type CheckResult } from '../../checker.ts';
import type { CycleEvidence } from '../../counterexample.ts';
import { History, type NewOp } from '../../history/history.ts';
import type { Json } from '../../json.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { randomTransactions } from '../differential/random-transactions.fixture.ts';
import { historyOf } from '../differential/scripted-transactions.fixture.ts';
import { type Level, levels } from '../levels.ts';
import { transactional } from '../transactional.ts';

const seeds = sampleSize(15, 75, 150);

/** `[invoked, completed, value]` of transactions of different processes. */
async function check(
  transactions: readonly (readonly [number, number, Json])[],
  consistency?: Level,
): Promise<CheckResult> {
  const ops = transactions.flatMap(([invoked, completed, value], process): NewOp[] => [
    { type: 'invoke', process, f: 'txn', value, time: invoked },
    { type: 'ok', process, f: 'txn', value, time: completed },
  ]);
  return transactional({ consistency }).check(History.of(ops.sort((a, b) => a.time - b.time)), budget({}));
}

it('shows the read that misses an acknowledged append', async () => {
  const { summary, counterexamples } = await check([
    [0, 1, [['append', 'x', 1]]],
    [2, 3, [['append', 'x', 2]]],
    [4, 5, [['append', 'x', 3]]],
    [6, 7, [['r', 'x', [1, 3]]]],
  ]);
  expect(summary).toContain(
    'lost append (G-single-realtime): T1 read x without the 2 that T2 appended, but T2 had completed before T1 started',
  );
  expect(counterexamples?.[0]?.observed[0]).toContain('read x as [1 3]');
});

it.each([
  ['lost append', 'append', [1], [1]],
  ['stale read', 'append', [1], [1, 2]],
  ['lost write', 'w', 1, 1],
  ['stale read', 'w', 1, 2],
] as const)('begins with a %s (%s): reads of %j and then %j', async (name, f, first, second) => {
  const { summary } = await check([
    [0, 1, [[f, 'x', 1]]],
    [2, 3, [[f, 'x', 2]]],
    [4, 5, [['r', 'x', first]]],
    [6, 7, [['r', 'x', second]]],
  ]);
  expect(summary).toMatch(new RegExp(`^${name} .*; not strict serializable; `, 'u'));
});

it('tries both orders of two writers if only that shows the contradiction', async () => {
  const both = (value: Json): readonly [number, number, Json] => [1, 2, value];
  const { counterexamples } = await check(
    [
      [
        0,
        1,
        [
          ['w', 'a', 1],
          ['w', 'b', 1],
        ],
      ],
      both([
        ['r', 'b', 1],
        ['w', 'c', 1],
        ['w', 'a', 2],
      ]),
      both([
        ['r', 'a', 1],
        ['w', 'b', 2],
        ['w', 'c', 2],
      ]),
    ],
    'snapshot-isolation',
  );
  expect(counterexamples?.[0]?.because).toEqual([
    'if T2 wrote c before T1, T1 read a as 1, without the 2 that T2 wrote after it (T2 read b as 1, which T3 had written)',
    'if T1 wrote c before T2, T2 read b as 1, without the 2 that T1 wrote after it (T1 read a as 1, which T3 had written)',
  ]);
});

it('names the other read of an incompatible order', async () => {
  const { counterexamples } = await check([
    [0, 1, [['append', 'x', 1]]],
    [2, 3, [['append', 'x', 2]]],
    [4, 5, [['r', 'x', [1, 2]]]],
    [6, 7, [['r', 'x', [2, 1]]]],
  ]);
  expect(counterexamples?.[0]?.sentence).toBe(
    'incompatible order: T2 read x as [2 1], but T1 read it as [1 2], and neither list is a prefix of the other',
  );
});

it.each(['lists', 'registers'] as const)('names the transactions of every violation of %s', async (type) => {
  let found = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const history = historyOf(randomTransactions(seed, type, 6), type);
    for (const consistency of levels) {
      const { validity, counterexamples = [] } = await transactional({ consistency }).check(
        history,
        budget({}),
      );
      if (validity !== 'invalid') continue;
      found++;
      const text = `seed ${seed}, ${consistency}`;
      const evidence = counterexamples[0]?.evidence as CycleEvidence | undefined;
      expect((evidence?.steps.length ?? 0) + (counterexamples[0]?.because.length ?? 0), text).toBeGreaterThan(
        0,
      );
      expect(counterexamples[0]?.sentence.replace(/^[^:]*: /u, ''), text).not.toMatch(
        /\ba(?:nother)? transaction\b/u,
      );
    }
  }
  expect(found).toBeGreaterThan((2 * seeds) / 3);
});

it('calls write skew by its name although another order of two writes would make it read skew', async () => {
  const { counterexamples } = await check([
    [0, 1, [['w', 'x', 1]]],
    [
      2,
      4,
      [
        ['w', 'y', 1],
        ['r', 'x', 1],
      ],
    ],
    [
      3,
      6,
      [
        ['w', 'x', 2],
        ['r', 'y', null],
      ],
    ],
    [
      5,
      7,
      [
        ['r', 'x', 2],
        ['r', 'y', 1],
      ],
    ],
  ]);
  expect(counterexamples?.map(({ evidence }) => (evidence as CycleEvidence).anomaly)).toEqual(['G2-item']);
});
