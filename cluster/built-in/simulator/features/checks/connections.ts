// The connections between nodes: keeping them, replacing them, and refusing strangers.

import type { Link } from '../../../../../harness/core/environment.ts';
import { encodeFrame } from '../../../server/peers/frames.ts';
import type { Hello, PeerFrame } from '../../../server/peers/peer-frame.ts';
import { ensureCode } from '../api-client.ts';
import { type CheckedCluster, spareNode } from '../checked-cluster.ts';
import { ensure, ensureAtMost, ensureEqual, type FeatureCheck } from '../feature-check.ts';
import { addition, change } from './membership.ts';

/** Returns a list that grows with each frame that a node sends. */
function recordFrames({ world }: CheckedCluster): readonly PeerFrame[] {
  const frames: PeerFrame[] = [];
  world.network.observe(({ from }, frame, phase) => {
    if (phase === 'sent' && from !== spareNode) frames.push(frame.payload() as PeerFrame);
  });
  return frames;
}

const isHello = (frame: PeerFrame): frame is Hello => frame.kind === 'hello';

async function connectionsLast(cluster: CheckedCluster): Promise<void> {
  const { api } = cluster;
  const { leader, follower } = cluster.roles();
  const frames = recordFrames(cluster);
  await cluster.pass(7_000);
  // Two followers each answer 20 heartbeats per second.
  ensureAtMost('the number of messages in 7 idle seconds', frames.length, 570);
  ensure(frames.length > 500, `the nodes sent only ${frames.length} messages in 7 idle seconds`);
  // More than a connection carries without an answer.
  for (let n = 0; n < 36; n++)
    ensureCode(await api.attempt(follower, ['PUT /registers/k', 'x'.repeat(60_000)]), 'ok');
  await api.succeeds(leader, addition(cluster, spareNode));
  await api.succeeds(leader, change({ remove: spareNode }));
  await cluster.settle();
  await cluster.pass(500);
  // A node that still dialed the removed one would now get through.
  cluster.startAmong([], spareNode, '--election-ms=10000');
  await api.succeeds(leader, ['POST /transfer']);
  await cluster.pass(500);
  ensureEqual('the number of new connections', frames.filter(isHello).length, 0);
}

/** After a long cut, TCP waits about as long as the cut took before it tries again. */
async function recoversFromLongCut(cluster: CheckedCluster): Promise<void> {
  const { nodes, world } = cluster;
  const ring = nodes.map((from, i): Link => ({ from, to: nodes[(i + 1) % nodes.length] ?? '' }));
  const reverse = ring.map(({ from, to }): Link => ({ from: to, to: from }));
  for (const links of [ring, [...ring, ...reverse]]) {
    cluster.note(`${links.length} links are cut for a minute`);
    for (const link of links) world.network.setRule(link, { kind: 'drop' });
    await cluster.pass(60_000);
    ensureEqual('the leader during the cut', cluster.leader, undefined);
    world.network.heal();
    await cluster.waitFor(() => cluster.leader !== undefined, 'the healed cluster elected no leader', 5_000);
    await cluster.settle();
  }
}

async function refusesStrangers(cluster: CheckedCluster): Promise<void> {
  const { world } = cluster;
  const { leader, follower } = cluster.roles();
  const frames = recordFrames(cluster);
  world.network.reset(leader, follower);
  await cluster.settle();
  const hello = frames.filter(isHello).find(({ to }) => to === leader);
  const flipped = (offset: number): Buffer => {
    const bytes = encodeFrame(hello);
    bytes.writeUInt8(bytes.readUInt8(offset) ^ 1, offset);
    return bytes;
  };
  const openings: Readonly<Record<string, Buffer>> = {
    'another cluster': encodeFrame({ ...hello, cluster: 'other' }),
    'another receiver': encodeFrame({ ...hello, to: 'n9' }),
    'an unknown sender': encodeFrame({ ...hello, from: 'n9' }),
    'another protocol version': encodeFrame({ ...hello, version: 1 }),
    'an incomplete hello': encodeFrame({ ...hello, life: null }),
    "a member's name": encodeFrame({ ...hello, life: { incarnation: '0'.repeat(16), join: 0 } }),
    'a damaged length': flipped(1),
    // The last digit of the hello, which is still valid afterward.
    'a damaged payload': flipped(encodeFrame(hello).length - 3),
    'a frame of 1 GiB': Buffer.from('400000000000000040000000', 'hex'),
  };
  const laterTerm = encodeFrame({ kind: 'raft', message: { kind: 'vote', term: 99, granted: false } });
  const { leaders } = cluster;
  for (const [what, bytes] of Object.entries(openings)) {
    let isClosed = false;
    world.machine(spareNode).start(({ host }) => {
      const connection = host.network.connect(world.address(leader, 'peer'), {
        onOpen: () => connection.write(Buffer.concat([bytes, laterTerm])),
        onData() {},
        onClose() {
          isClosed = true;
        },
      });
    });
    await cluster.waitFor(() => isClosed, `${leader} did not close a connection with ${what}`, 500);
    cluster.kill(spareNode);
  }
  await cluster.pass(2_500);
  ensureCode(await cluster.api.attempt(follower, ['PUT /registers/k', 1]), 'ok');
  ensureEqual('the leadership', cluster.leaders, leaders);
}

async function backsOff(cluster: CheckedCluster): Promise<void> {
  const { leader, follower } = cluster.roles();
  const { log } = cluster.world.machine(leader);
  cluster.kill(follower);
  cluster.world.machine(follower).wipe();
  const [frames, lines] = [recordFrames(cluster), log.length];
  cluster.startAmong(cluster.nodes, follower, '--cluster=other');
  await cluster.pass(5_000);
  ensureAtMost('the number of refused connections in 5 s', frames.filter(isHello).length, 50);
  ensureEqual(`the number of ${leader}'s warnings`, log.length - lines, 1);
}

export const connectionChecks: readonly FeatureCheck[] = [
  { claim: 'a healthy cluster keeps its connections', run: connectionsLast },
  { claim: 'a cluster recovers quickly from a long partition', run: recoversFromLongCut },
  { claim: 'a node ignores strangers and damaged frames', run: refusesStrangers },
  { claim: 'nodes back off from a peer that refuses them', run: backsOff },
];
