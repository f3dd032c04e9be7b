import { expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { History } from '../../../checkers/history/history.ts';
import { assertionChecker, collectAssertions, type FailureMarks } from './assertions.ts';
import { excusedFailures } from './excused-failures.ts';

const failure = JSON.stringify({
  antithesis_assert: { message: 'write failed', assert_type: 'always', condition: false },
});

it.each<[string, readonly string[], FailureMarks, string, number]>([
  ['is excused once a disk fault has reached its node', ['n1'], new Map([['n1', {}]]), 'valid', 1],
  ['counts without a disk fault', ['n1'], new Map(), 'invalid', 0],
  ['counts on another node', ['n1', 'n2'], new Map([['n1', {}]]), 'invalid', 1],
  [
    'counts if it came first',
    ['n1'],
    new Map([['n1', { failedAssertions: ['write failed'] }]]),
    'invalid',
    0,
  ],
])('a failed assertion %s', async (_, nodes, marks, validity, excused) => {
  const { assertions } = collectAssertions(new Map(nodes.map((node) => [node, failure])), marks);
  const result = await assertionChecker(assertions).check(History.of([]), budget({}));
  expect([result.validity, excusedFailures(assertions).length]).toEqual([validity, excused]);
});

it('reads an excused failure as run.json stores it', () => {
  const stored =
    '[{"kind":"unreachable","message":"log write failed","passes":0,"failures":1,"afterDiskFault":{"node":"n1","details":""}}]';
  expect(excusedFailures(JSON.parse(stored))).toMatchObject([
    { excuse: 'disk-error', sentence: 'n1 reached the unreachable assertion "log write failed"' },
  ]);
});
