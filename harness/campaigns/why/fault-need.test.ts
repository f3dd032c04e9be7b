import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import { runOf } from '../../../reports/testdata/synthetic-run.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { type FaultFreeReruns, faultNeedText } from './fault-need.ts';

const value = { status: 'applied', evidence: { targets: ['n1'] } };
const history = History.of([
  { process: 'nemesis', type: 'invoke', f: 'kill', time: 2e9 },
  { process: 'nemesis', type: 'info', f: 'kill', time: 2e9, value },
  { process: 'nemesis', type: 'invoke', f: 'kill', time: 2.5e9 },
  { process: 'nemesis', type: 'info', f: 'kill', time: 2.5e9, value },
]);
const run = runOf(history, { plan: { faults: faultBands(['kill']) } });

it.each<[number, FaultFreeReruns, boolean, RegExp]>([
  [1_000, { runs: 0 }, false, /^No fault is needed\.$/],
  [3_000, { runs: 3 }, true, /^Without faults, the violation did not occur in 3 reruns\.$/],
  [3_000, { runs: 1 }, false, /in 1 rerun\. The search ended before it had tried to remove each fault\.$/],
  [3_000, { runs: 0 }, false, /may be unnecessary/],
  [3_000, { runs: 3, otherViolation: 'lost write' }, true, /^The bug may need no fault.*: lost write\.$/],
])(
  'says only what reruns tested about two kills from 2 s on: a violation at %i ms, %j',
  (atMs, reruns, isWhole, text) => {
    expect(faultNeedText(run, { sentence: '', atMs }, reruns, isWhole)).toMatch(text);
  },
);

it('does not take a skipped call for no fault', () => {
  const skipped = History.of([
    { process: 'nemesis', type: 'invoke', f: 'kill', time: 1e9 },
    { process: 'nemesis', type: 'info', f: 'kill', time: 5e9, value: { status: 'skipped', evidence: {} } },
  ]);
  const text = faultNeedText({ ...run, history: skipped }, { sentence: '', atMs: 2_000 }, { runs: 2 }, true);
  expect(text).toMatch(/^Without faults/);
});
