// Adding, promoting and removing nodes.

import { raftMessageOf } from '../../world/network/frames.ts';
import { type ApiRequest, ensureCode } from '../api-client.ts';
import { type CheckedCluster, spareNode } from '../checked-cluster.ts';
import { ensure, ensureEqual, type FeatureCheck } from '../feature-check.ts';

/** A peer that has dialed too early may wait for this long. */
const maxBackoffMs = 2_000;

export const change = (body: object): ApiRequest => ['POST /membership', body];

export function addition(cluster: CheckedCluster, node: string): ApiRequest {
  return change({ add: node, address: cluster.peerAddress(node) });
}

/** Waits until all members serve, and requires each of them to know the membership. */
async function ensureMembers(
  cluster: CheckedCluster,
  voters: readonly string[],
  learners: readonly string[] = [],
): Promise<void> {
  const members = [...voters, ...learners];
  await cluster.settle(members);
  for (const node of members) {
    const { membership } = await cluster.api.status(node);
    ensureEqual(`${node}'s list of voters`, membership.voters.toSorted(), voters.toSorted());
    ensureEqual(`${node}'s list of learners`, membership.learners, learners);
    ensureEqual(`${node}'s list of outgoing voters`, membership.outgoing, undefined);
  }
}

async function nodeJoins(cluster: CheckedCluster): Promise<void> {
  const { api, nodes } = cluster;
  const { leader, follower, other } = cluster.roles();
  // This follower can learn the new node's address only from a snapshot.
  cluster.kill(other);
  await api.succeeds(follower, change({ add: spareNode, address: `${spareNode}:1` }));
  await api.isRefused(follower, change({ promote: spareNode }), 'not-caught-up');
  await api.isRefused(follower, ['POST /transfer', { to: spareNode }], 'unknown-node');
  await api.succeeds(follower, addition(cluster, spareNode));
  cluster.startAmong(nodes, spareNode, `--voters=${nodes.join(',')}`);
  await cluster.settle([spareNode]);
  // The repetition changes nothing.
  for (const node of [follower, leader]) await api.succeeds(node, change({ promote: spareNode }));
  await api.succeeds(leader, ['POST /snapshot', { keepEntries: 0 }]);
  cluster.start(other);
  await ensureMembers(cluster, cluster.names);
  await api.eventuallySucceeds(leader, ['POST /transfer', { to: spareNode }]);
  await ensureMembers(cluster, cluster.names);
  await cluster.restartAll();
  await ensureMembers(cluster, cluster.names);
  await api.isRefused(follower, change({ remove: spareNode, joined: 0 }), 'joined-anew');
  await api.eventuallySucceeds(leader, ['POST /transfer', { to: leader }]);
  await api.succeeds(leader, change({ remove: spareNode }));
  await ensureMembers(cluster, nodes);
}

async function learnerDoesNotVote(cluster: CheckedCluster): Promise<void> {
  const { api, nodes } = cluster;
  const { leader, follower, other } = cluster.roles();
  await api.succeeds(leader, addition(cluster, spareNode));
  await api.succeeds(leader, ['POST /snapshot', { keepEntries: 0 }]);
  cluster.startAmong(nodes, spareNode, `--voters=${nodes.join(',')}`);
  await ensureMembers(cluster, nodes, [spareNode]);
  cluster.kill(follower, other);
  const pending = api.send(leader, change({ remove: other }));
  await cluster.pass(20);
  ensureCode(await api.attempt(leader, change({ remove: spareNode })), 'change-pending');
  ensureCode(await cluster.wait(pending), 'abandoned');
  await cluster.pass(1_500);
  ensureEqual('the leader without a majority', cluster.leader, undefined);
  ensureEqual('the role of the learner', (await api.status(spareNode)).role, 'follower');
}

async function leaderLeaves(cluster: CheckedCluster): Promise<void> {
  const { api } = cluster;
  const { leader, follower, other } = cluster.roles();
  await api.succeeds(leader, change({ voters: [follower, other] }));
  await cluster.waitFor(() => (cluster.leader ?? leader) !== leader, 'no voter took over', 150);
  await ensureMembers(cluster, [follower, other]);
  const { term } = await api.status(follower);
  await cluster.pass(1_500);
  ensure((await api.status(follower)).term === term, 'the removed nodes caused an election');
  await api.eventuallySucceeds(other, ['POST /transfer', { to: other }]);
  // A removed leader also steps down if its successor does not get the word.
  cluster.world.network.adversary = (_, frame) =>
    raftMessageOf(frame)?.kind === 'timeout-now' ? 'drop' : 'pass';
  await api.succeeds(other, change({ remove: other }));
  ensure(cluster.leader !== other, `${other} still leads after its removal`);
  await ensureMembers(cluster, [follower]);
  cluster.kill(...cluster.nodes);
  cluster.start(follower);
  await ensureMembers(cluster, [follower]);
}

/** No command line lists the node, so its peers know its address only from the membership that it leaves. */
async function addVoter(cluster: CheckedCluster): Promise<void> {
  const { api, nodes } = cluster;
  await api.succeeds('n1', addition(cluster, spareNode));
  cluster.startAmong(nodes, spareNode, `--voters=${nodes.join(',')}`);
  await api.succeeds('n1', change({ promote: spareNode }));
  await cluster.pass(maxBackoffMs);
  await cluster.settle(cluster.names);
}

async function addLeader(cluster: CheckedCluster): Promise<void> {
  await addVoter(cluster);
  await cluster.api.succeeds(cluster.roles().leader, ['POST /transfer', { to: spareNode }]);
  await cluster.settle(cluster.names);
}

/** `asked` gets the request for the removal. */
async function addedNodeLeaves(cluster: CheckedCluster, asked: string): Promise<void> {
  const { api, nodes, world } = cluster;
  await api.succeeds(asked, change({ remove: spareNode }));
  await cluster.waitFor(() => nodes.includes(cluster.leader ?? ''), 'no voter took over', 150);
  await ensureMembers(cluster, nodes);
  cluster.kill(spareNode);
  await cluster.pass(1_000);
  let frames = 0;
  world.network.observe(({ to }) => {
    if (to === spareNode) frames++;
  });
  cluster.startAmong([], spareNode, '--election-ms=10000');
  await cluster.pass(1_000);
  ensureEqual('the number of messages to the removed node', frames, 0);
}

async function addedLeaderLeaves(cluster: CheckedCluster, asked: string): Promise<void> {
  await addLeader(cluster);
  await addedNodeLeaves(cluster, asked);
}

async function addedFollowerLeaves(cluster: CheckedCluster): Promise<void> {
  await addVoter(cluster);
  await addedNodeLeaves(cluster, spareNode);
}

/** The followers restart with a log whose last membership lacks their leader, and is not committed yet. */
async function removalSurvivesRestart(cluster: CheckedCluster): Promise<void> {
  const { api, nodes, world } = cluster;
  await addLeader(cluster);
  const { lastIndex } = await api.status(spareNode);
  // The joint membership comes first.
  const removedAt = lastIndex + 2;
  world.network.adversary = (_, frame) => {
    const message = raftMessageOf(frame);
    return message?.kind === 'appended' && message.match >= removedAt ? 'drop' : 'pass';
  };
  const removal = api.send(spareNode, change({ remove: spareNode }));
  for (const node of nodes)
    await cluster.waitFor(
      async () => (await api.status(node)).logOnDisk.index === removedAt,
      `${node} did not store the removal`,
    );
  cluster.kill(...nodes);
  cluster.start(...nodes);
  await cluster.pass(500);
  world.network.adversary = undefined;
  ensureCode(await cluster.wait(removal), 'ok');
  await ensureMembers(cluster, nodes);
}

/** The follower's log lacks the addition, and only the added node could send it. */
async function missesAddition(cluster: CheckedCluster): Promise<void> {
  const { api, nodes } = cluster;
  const { leader, follower, other } = cluster.roles();
  cluster.kill(other);
  await api.succeeds(leader, addition(cluster, spareNode));
  cluster.startAmong(nodes, spareNode, `--voters=${nodes.join(',')}`);
  await cluster.settle([spareNode]);
  await api.succeeds(leader, change({ promote: spareNode }));
  await cluster.pass(maxBackoffMs);
  await api.succeeds(leader, ['POST /transfer', { to: spareNode }]);
  await cluster.settle([leader, follower, spareNode]);
  cluster.start(other);
  await ensureMembers(cluster, cluster.names);
  ensureEqual('the leader', cluster.leader, spareNode);
}

const addedNodeCanLeave = 'a node that was added can remove itself, even while it leads';

export const membershipChecks: readonly FeatureCheck[] = [
  { claim: 'a new node can join, lead and leave', run: nodeJoins },
  { claim: 'a membership change needs a majority of the voters', run: learnerDoesNotVote },
  { claim: 'a cluster can shrink to one node, without its leader', nodes: 5, run: leaderLeaves },
  { claim: addedNodeCanLeave, run: (cluster) => addedLeaderLeaves(cluster, spareNode) },
  { claim: addedNodeCanLeave, run: addedFollowerLeaves },
  {
    claim: 'a follower can remove a leader that was added',
    run: (cluster) => addedLeaderLeaves(cluster, 'n1'),
  },
  {
    claim: "a leader's removal survives a restart of its followers",
    flags: ['--election-ms=1500'],
    run: removalSurvivesRestart,
  },
  { claim: 'a node that was down follows a leader that was added meanwhile', run: missesAddition },
];
