import { expect, it } from 'vitest';
import type { LeaderClaim } from '../../core/system.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import { partition } from './partition.ts';

const storm = { conditions: { electionMs: 400, clients: 'turns' }, restarted: new Set<string>() } as const;
const old = [{ node: 'n1', term: 1 }];
const successors = ['n2', 'n3'].map((node) => ({ node, term: 2 }));

async function cutLeaderLink(later: LeaderClaim[], isInStorm: boolean) {
  const cluster = new FakeCluster(3);
  cluster.claims = [old, old, old, later];
  const { nemesis } = partition.make({ ...cluster.context(), ...(isInStorm && { storm }) });
  const { evidence } = await nemesis.invoke({ f: 'start-partition', value: 'leader-link' }, never);
  const lostPeers = ['n2', 'n3'].filter((node) => cluster.net.fares('n1', node) === 'silent');
  await nemesis.invoke({ f: 'stop-partition' }, never);
  expect(cluster.activeFaults()).toEqual([]);
  return { evidence, lostPeers };
}

it('isolates the old leader in a storm, once the node behind the link is elected', async () => {
  const { evidence, lostPeers } = await cutLeaderLink(successors, true);
  expect(lostPeers).toEqual(['n2', 'n3']);
  expect(evidence).toMatchObject({ shape: 'leader-link', candidates: [expect.stringMatching(/n[23]/)] });
  expect(evidence.replaces).toBeUndefined();
});

it.each([
  ['if the leader stays', old, true],
  ['outside of a storm', successors, false],
])('cuts only one link %s', async (_, later, isInStorm) => {
  const { evidence, lostPeers } = await cutLeaderLink(later, isInStorm);
  expect(lostPeers).toHaveLength(1);
  expect(evidence.note).toBe(`the leader n1 loses its link to ${lostPeers[0]}`);
});
