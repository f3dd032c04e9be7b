import { expect, test } from 'vitest';
import { cluster } from '../../../../checkers/raft/cluster.fixture.ts';
import { majorityCheck } from '../../names/signatures.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import { kill, nodes, scriptedRun } from '../../record/scripted-run.fixture.ts';
import { judgeMajority } from '../majority/majority.ts';
import { raftFindingsOf } from '../raft/raft-findings.ts';
import { withActivity } from './stall-activity.ts';

test('a stall keeps its signature, and ends with the messages of its own period', () => {
  const plan = { recoveryTimeoutMs: 10_000, nodesAvailableWithMajority: nodes };
  const restarted = { nodes: { n1: { status: 'applied', was: 'dead', now: 'running' } } };
  const run = scriptedRun([kill(2, 'n1'), [30, 'start', restarted]], () => false, plan);
  const raft = cluster();
  const healthy = raft.events.length;
  // Each election takes four seconds, so the last two follow the restart.
  for (const term of [2, 3, 4, 5]) raft.ask('n2', 'n3', term, [1, 1]);
  const events = raft.events.map((event, i) =>
    i < healthy ? event : { ...event, time: (22.5 + i - healthy) * 1e9 },
  );
  const outcome = judgeMajority(run);
  const sentence = `${sorted(outcome).result?.summary}; meanwhile, n2 asked n3 for 2 votes (all granted), but no node sent an append`;
  expect(
    sorted(
      withActivity(outcome, majorityCheck, raftFindingsOf({ source: 'network', events }, run, undefined)),
    ),
  ).toMatchObject({
    result: { summary: sentence, violations: [{ name: 'a healthy majority served nothing', sentence }] },
    checklist: [{ detail: sentence }],
  });
});
