import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import { runOf } from '../../testdata/synthetic-run.ts';
import { RunView } from '../run-view.ts';
import { nodes } from './nodes-section.ts';

it.each([
  ['claim', 'as each node reported it, up to half a second late. If two'],
  ['writes', 'inferred from which node acknowledged writes.'],
  ['traffic', 'inferred from the traffic.'],
])('the caption says that the leader was known by %s', (leaderBasis, text) => {
  const call = { process: 'nemesis', f: 'await-leader' } as const;
  const history = History.of([
    { ...call, type: 'invoke', time: 1e9 },
    {
      ...call,
      type: 'info',
      time: 2e9,
      value: { status: 'applied', evidence: { leader: 'n1', leaderBasis } },
    },
  ]);
  const line = { time: 0, wallMs: 0, node: 'n1', term: 0 };
  const leaders = [leaderBasis === 'claim' ? line : { ...line, isInferred: true as const }];
  const view = new RunView(runOf(history, { watched: { leaders, logs: [] } }));
  expect(nodes(view)?.markup).toContain(`Leadership is ${text}`);
});
