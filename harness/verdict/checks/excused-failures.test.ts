import { expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { History } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import { assertionChecker, collectAssertions } from '../../facts/assertions.ts';
import { assertionExcuses } from '../../nemesis/files/log-marks.ts';
import { excusedFailures } from './excused-failures.ts';

const failure = JSON.stringify({
  antithesis_assert: { message: 'write failed', assert_type: 'always', condition: false },
});

const failed = { failedAssertions: ['write failed'] };

/** A full disk on n1, with the evidence of its injection and, if it has one, of its heal. */
function diskFull(...marks: readonly Record<string, Json>[]): History {
  const ops = marks.flatMap((mark, i) => {
    const call = { process: 'nemesis', f: i % 2 === 0 ? 'fill-disk' : 'free-disk' } as const;
    const value = { status: 'applied', evidence: { nodes: { n1: { status: 'applied', ...mark } } } };
    return [{ ...call, type: 'invoke' } as const, { ...call, type: 'info', value } as const];
  });
  return History.of(ops.map((op, index) => ({ ...op, index, time: index })));
}

it.each<[string, readonly string[], History, string, number]>([
  ['is excused between a disk fault and its heal', ['n1'], diskFull({}, failed), 'valid', 1],
  ['is excused while the fault lasts', ['n1'], diskFull({}), 'valid', 1],
  ['counts without a disk fault', ['n1'], diskFull(), 'invalid', 0],
  ['counts on another node', ['n1', 'n2'], diskFull({}, failed), 'invalid', 1],
  ['counts if it came first', ['n1'], diskFull(failed, failed), 'invalid', 0],
  ['counts after the heal', ['n1'], diskFull({}, {}), 'invalid', 0],
  ['counts between two faults', ['n1'], diskFull({}, {}, failed, failed), 'invalid', 0],
  ['counts if it may have come first', ['n1'], diskFull({ failedAssertions: null }, failed), 'invalid', 0],
])('a failed assertion %s', async (_, nodes, history, validity, excused) => {
  const outputs = new Map(nodes.map((node) => [node, failure]));
  const { assertions } = collectAssertions(outputs, assertionExcuses(history));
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
