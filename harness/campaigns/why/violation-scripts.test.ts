import { assert, expect, it } from 'vitest';
import type { Counterexample } from '../../../checkers/counterexample.ts';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import type { CheckerSpec } from '../../../checkers/registry.ts';
import { scriptedRun } from '../../../reports/testdata/scripted-run.ts';
import { runOf } from '../../../reports/testdata/synthetic-run.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { scriptsOf } from './violation-scripts.ts';

function completed(ms: number, call: Omit<NewOp, 'time' | 'type'>): readonly NewOp[] {
  return [
    { ...call, type: 'invoke', time: ms * 1e6 },
    { ...call, type: 'ok', time: (ms + 10) * 1e6 },
  ];
}

/** Process 0 has followed the leader to n2. */
const history = History.of([
  ...completed(1000, { process: 0, node: 'n2', f: 'cas', key: 'k', value: [1, 2] }),
  ...completed(2000, { process: 1, node: 'n2', f: 'write', key: 'other', value: 1 }),
  ...completed(3000, { process: 'nemesis', f: 'kill' }),
  ...completed(9000, { process: 2, node: 'n3', f: 'read', key: 'k' }),
]);

function scriptsFor(checker: CheckerSpec) {
  const operations = history.operations().filter(({ call }) => call.key === 'k');
  const found = {
    key: 'k',
    shape: 'stale-read',
    operations,
    culprit: 6,
    sentence: '',
    observed: [],
    because: [],
  };
  const run = runOf(history, { plan: { checker, faults: faultBands(['kill']) } });
  return scriptsOf(run, found as unknown as Counterexample).map((script) =>
    script.operations?.map(({ f, thread, atMs }) => `${f} ${thread}@${atMs}`),
  );
}

it('calls the nodes that answered, and restores the pauses step by step', () => {
  expect(scriptsFor({ checker: 'linearizable', model: 'cas-register' })).toEqual([
    ['write 1@300', 'read 2@920', 'write 1@1030', 'read 1@1140'],
    ['write 1@1000', 'read 2@3310', 'write 1@3420', 'read 1@3530'],
    ['write 1@1000', 'read 2@9000', 'write 1@9110', 'read 1@9220'],
    ['cas 1@1000', 'read 2@9000'],
  ]);
});

it.each<CheckerSpec>([
  { checker: 'bank' },
  { checker: 'set', allow: ['stale'] },
  { checker: 'consistency', model: 'set', level: 'eventual' },
])('keeps the workload that %j relies on', (checker) => {
  expect(scriptsFor(checker)).toEqual([]);
});

it.each([
  ['a final read', ['n1 write y 1', 'final', 'n1 read x 1'], /write x,write y,read x$/],
  [
    'a repeated read',
    ['n1 read x 2', 'n1 read x 1', 'n1 write y 1', 'n1 read x 1'],
    /read x,write y,read x$/,
  ],
  ['nothing, if the write was only missing', ['n1 write y 1', 'n1 read x 2', 'n1 read x 1'], /^[^y]+$/],
])('shows that a loss outlasts another write with %s', async (_, steps, calls) => {
  const run = await scriptedRun(['n1 write x 1', 'n1 write x 2', ...steps]);
  const [found] = run.result.counterexamples ?? [];
  assert(found);
  const checker = { checker: 'linearizable', model: 'cas-register' } as const;
  const [script] = scriptsOf({ ...run, plan: { ...run.plan, checker } }, found);
  expect(script?.operations?.map(({ f, key }) => `${f} ${key}`).join()).toMatch(calls);
});
