import { expect, it } from 'vitest';
import { budget } from '../../checkers/checker.ts';
import { History, type NewOp } from '../../checkers/history/history.ts';
import { builtInChecker } from '../../checkers/registry.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { rivalWriters } from '../model/violation/rival-writers.ts';
import { runOf } from '../testdata/synthetic-run.ts';
import { checkExplanations } from './check-explanation.fixture.ts';

const nodes = ['n1', 'n2', 'n3'];

/** `1` is a write that n1 acknowledges, `-2` one that n2 refuses, and `0` an event of the nemesis. A stale read follows. */
async function runWith(steps: readonly number[]): Promise<TestRun> {
  const writes = steps.flatMap((step, i): readonly object[] => {
    const process = step === 0 ? 'nemesis' : Math.abs(step) - 1;
    const call =
      step === 0 ? { process, f: 'wait' } : { process, node: `n${Math.abs(step)}`, f: 'write', value: i + 1 };
    const ending = step > 0 ? { type: 'ok' } : { type: 'fail', error: { code: 'refused' } };
    return [
      { ...call, type: 'invoke' },
      { ...call, ...(step === 0 ? { type: 'info' } : ending) },
    ];
  });
  const read = { process: 0, node: 'n1', f: 'read' };
  const ops = [...writes, { ...read, type: 'invoke' }, { ...read, type: 'ok', value: 1 }];
  const history = History.of(ops.map((op, i) => ({ ...op, time: (i + 1) * 1e8 }) as NewOp));
  const checker = builtInChecker({ checker: 'linearizable', model: 'cas-register' }, { threads: 0 });
  const result = await checker?.check(history, budget({}));
  expect(result?.validity).toBe('invalid');
  const plan = { nodes, concurrency: 3, faults: [] };
  return runOf(history, { conclusion: 'violation', plan, ...(result && { result }) });
}

it.each([
  ['before any fault', [1, -2, 3, -2, 1, -2]],
  ['around 2.0 s', [1, -2, -2, -2, -3, 1, 0, 1, -2, 3, -2, 1, -2]],
])('two nodes that acknowledge writes %s are named, and the fact check checks that', async (when, steps) => {
  const run = await runWith(steps);
  expect(rivalWriters(run)).toEqual([
    expect.stringContaining(`n1 and n3 both acknowledged writes ${when}, while n2`),
  ]);
  expect(checkExplanations(run).problems).toEqual([]);
  for (const [right, wrong] of [
    ['n1 and n3', 'n1 and n2'],
    ['while n2', 'while n3'],
    [when, 'around 9.9 s'],
  ] as const)
    expect(checkExplanations(run, (text) => text.replace(right, wrong)).problems).toHaveLength(1);
});

it.each([
  ['refuses one write', [1, -2, 3, 1]],
  ['refuses some writes, and acknowledges another', [1, -2, 3, -2, 1, -2, 2]],
  ['refuses writes only after a fault', [1, 2, 3, 0, 1, -2, 3, -2, 1, -2]],
])('a store without a leader, in which a node %s, has no such remark', async (_, steps) => {
  expect(rivalWriters(await runWith(steps))).toEqual([]);
});
