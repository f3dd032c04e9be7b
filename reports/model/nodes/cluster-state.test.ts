import { expect, it } from 'vitest';
import type { LeaderLine } from '../../../harness/facts/leader-claims.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { kill, scriptedRun, start } from '../../testdata/scripted-run.ts';
import { second } from '../../testdata/synthetic-ops.ts';
import { clusterAt } from './cluster-state.ts';

const oldLeader = { node: 'n3', term: 1, time: 0 };

/** n2 wins term 2 at 1 s, and is killed at 3 s. */
async function leadersAt(seconds: number, leaders: readonly Omit<LeaderLine, 'wallMs'>[]): Promise<string[]> {
  const steps = ['n3 write x 1', 'n2 write x 2', 'n3 read x 1', kill('n2'), start('n2'), 'n3 read x 1'];
  const elections = [{ term: 2, candidate: 'n2', time: second, wonAt: second, votes: [], overwrites: [] }];
  const raftEvidence = { findings: { overview: { source: 'network', groups: [{ elections }] } } };
  const run = { ...(await scriptedRun(steps)), watched: { leaders, logs: [] }, raftEvidence };
  const { nodes } = clusterAt(run as unknown as TestRun, seconds * second);
  return nodes.flatMap(({ node, lead }) => (lead === undefined ? [] : `${node} ${lead.term}`));
}

it("has a leader that only Raft's messages show, from its election until it is killed", async () => {
  expect(await leadersAt(0.5, [oldLeader])).toEqual(['n3 1']);
  expect(await leadersAt(2, [oldLeader])).toEqual(['n2 2', 'n3 1']);
  expect(await leadersAt(4.5, [oldLeader])).toEqual(['n3 1']);
});

it('follows the polls once they have seen that leader', async () => {
  const polls = [oldLeader, { node: 'n2', term: 2, time: 1.2 * second }, { node: 'n2', time: 1.5 * second }];
  expect(await leadersAt(2, polls)).toEqual(['n3 1']);
});
