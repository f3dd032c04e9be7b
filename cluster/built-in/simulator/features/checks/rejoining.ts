// A node that is removed and added again keeps its name, so messages from and about its former self must not count for it.

import type { PeerFrame } from '../../../server/peers/peer-frame.ts';
import { cut } from '../../faults/links.ts';
import { type Frame, raftMessageOf } from '../../world/network/frames.ts';
import type { CheckedCluster } from '../checked-cluster.ts';
import { ensure, ensureEqual, type FeatureCheck } from '../feature-check.ts';
import { lostData } from './damaged-data.ts';
import { addition, change } from './membership.ts';

const kindOf = (frame: Frame): string => raftMessageOf(frame)?.kind ?? (frame.payload() as PeerFrame).kind;

function loseMachine(cluster: CheckedCluster, node: string): void {
  cluster.powerOff(node);
  cluster.world.machine(node).wipe();
}

async function ignoresLateAcknowledgement(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  const { leader, follower } = cluster.roles();
  let isAdding = false;
  let late = 0;
  // The removed node's acknowledgements arrive while those that commit the addition are on their way.
  world.network.adversary = ({ from }, frame) => {
    if (kindOf(frame) !== 'appended') return 'pass';
    if (from === follower) return { delayUs: 100_000 };
    return isAdding ? { delayUs: 150_000 } : 'pass';
  };
  world.network.observe(({ from }, frame, phase) => {
    if (isAdding && from === follower && phase === 'delivered' && kindOf(frame) === 'appended') late++;
  });
  await cluster.fill(5);
  await api.succeeds(leader, change({ remove: follower }));
  loseMachine(cluster, follower);
  isAdding = true;
  await api.succeeds(leader, addition(cluster, follower));
  ensure(late > 0, 'no acknowledgement arrived late');
  ensureEqual(
    `the match index of the empty ${follower}`,
    (await api.status(leader)).followers?.[follower]?.match,
    0,
  );
  await api.isRefused(leader, change({ promote: follower }), 'not-caught-up');
}

async function ignoresLateHello(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  const { leader, follower, other } = cluster.roles();
  await api.succeeds(leader, change({ remove: follower }));
  let delayed = 0;
  world.network.adversary = ({ from, to }, frame) => {
    if (from !== follower || to !== other || kindOf(frame) !== 'hello') return 'pass';
    delayed++;
    return { delayUs: 1_000_000 };
  };
  cluster.kill(follower);
  cluster.start(follower);
  await cluster.waitFor(() => delayed > 0, `${follower} sent no hello`);
  loseMachine(cluster, follower);
  await api.succeeds(leader, addition(cluster, follower));
  await cluster.pass(1_100);
  world.network.adversary = undefined;
  cluster.start(follower);
  await cluster.pass(5_000);
  await api.succeeds(leader, change({ promote: follower }));
}

async function outlastsOutdatedRefusal(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  const { leader, follower, other } = cluster.roles();
  loseMachine(cluster, follower);
  cluster.start(follower);
  await cluster.awaitExit(follower, 1, lostData);
  // The other node misses the addition, and its refusal overtakes the leader's entries.
  cut(world, [other]);
  world.network.setRule({ from: other, to: follower }, undefined);
  world.network.setRule({ from: follower, to: other }, undefined);
  await api.succeeds(leader, change({ remove: follower }));
  await api.succeeds(leader, addition(cluster, follower));
  let isRefused = false;
  world.network.adversary = ({ from, to }, frame) => {
    isRefused ||= from === other && kindOf(frame) === 'turned-away';
    return to === follower && from !== other ? { delayUs: 100_000 } : 'pass';
  };
  cluster.start(follower);
  await cluster.pass(5_000);
  ensure(isRefused, `${other} did not refuse ${follower}`);
  await api.succeeds(leader, change({ promote: follower }));
}

async function refusedNodesAbstain(cluster: CheckedCluster): Promise<void> {
  const { world } = cluster;
  const lost = ['n2', 'n3'];
  for (const node of lost) loseMachine(cluster, node);
  const refused = new Set<string>();
  const sent = new Set<string>();
  world.network.observe(({ from, to }, frame, phase) => {
    // The node reads the refusal only after it has stored the sender's identity.
    if (phase === 'delivered' && kindOf(frame) === 'turned-away')
      world.time.after(50_000, () => refused.add(to));
    if (phase === 'sent' && refused.has(from) && kindOf(frame).includes('vote')) sent.add(kindOf(frame));
  });
  // Otherwise the two empty nodes could form a majority before the third refuses them.
  world.network.adversary = ({ from, to }) =>
    lost.includes(from) && lost.includes(to) ? { delayUs: 1_000_000 } : 'pass';
  cluster.start(...lost);
  cluster.expectExit(...lost);
  for (const node of lost) await cluster.awaitExit(node, 1, lostData);
  ensureEqual('what the refused nodes sent', [...sent], []);
}

export const rejoiningChecks: readonly FeatureCheck[] = [
  {
    claim: 'an acknowledgement of a removed node does not count for its successor',
    run: ignoresLateAcknowledgement,
  },
  { claim: 'a late hello of a removed node does not exclude its successor', run: ignoresLateHello },
  {
    claim: 'a node that was added again takes part, even if a peer still refuses it',
    nodes: 5,
    run: outlastsOutdatedRefusal,
  },
  { claim: 'a refused node neither votes nor leads', run: refusedNodesAbstain },
];
