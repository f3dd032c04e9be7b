import { expect, it } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import { cluster } from '../../../../checkers/raft/cluster.fixture.ts';
import { runOf } from '../../../../reports/testdata/synthetic-run.ts';
import { noEvidence } from '../../../run-directory/explanation.ts';
import { raftEvidenceOf } from '../../../run-directory/raft/raft-evidence.ts';
import { withLogEvidence } from './log-evidence.ts';

it('shows the messages of the Raft breach that is followed, in place of logs', async () => {
  const nodes = cluster();
  nodes.ask('n3', 'n2', 2, [0, 0]);
  nodes.ask('n1', 'n2', 3, [1, 1]);
  nodes.restart('n2');
  nodes.ask('n3', 'n2', 3, [1, 1]);
  expect(nodes.rules().indexOf('two-votes')).toBeGreaterThan(0);
  const evidence = raftEvidenceOf(nodes.findings(), { source: 'network', events: nodes.events });
  const run = { ...runOf(History.of([]), {}), ...evidence };
  const violation = { sentence: 'n2 voted twice', signature: 'invariant: two-votes' };
  const { logs = [] } = await withLogEvidence(noEvidence, run, violation, 'run');
  expect(logs.map(({ title }) => title)).toEqual(['Raft messages that led to two-votes']);
  expect(logs[0]?.lines.join()).toMatch(/n2 votes for n1 in term 3.*n2 restarts.*n2 votes for n3 in term 3$/);
});
