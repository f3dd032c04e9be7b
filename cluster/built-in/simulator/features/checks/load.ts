// Latency in simulated time, overload and timeouts.

import type { PeerFrame } from '../../../server/peers/peer-frame.ts';
import { raftMessageOf } from '../../world/network/frames.ts';
import { type ApiRequest, ensureCode } from '../api-client.ts';
import type { CheckedCluster } from '../checked-cluster.ts';
import { ensure, ensureAtMost, ensureEqual, type FeatureCheck } from '../feature-check.ts';

const write: ApiRequest = ['PUT /registers/k', 1];
const read: ApiRequest = ['GET /registers/k'];
const maxPending = 1_024;
/** Long enough that a few waits for a heartbeat show in a mean. */
const slowHeartbeatMs = 400;

/** Half of the rounds find the cluster idle. */
async function meanLatencyMs(
  cluster: CheckedCluster,
  node: string,
  request: ApiRequest,
  count: number,
): Promise<number> {
  const rounds = 10;
  let totalMs = 0;
  for (let round = 0; round < rounds; round++) {
    if (round % 2 === 0) await cluster.pass(cluster.random.integer(slowHeartbeatMs));
    const answers = await cluster.api.attemptMany(node, count, () => request);
    for (const answer of answers) ensureCode(answer, 'ok');
    totalMs += Math.max(...answers.map(({ tookMs }) => tookMs));
  }
  return totalMs / rounds;
}

async function answersPromptly(cluster: CheckedCluster): Promise<void> {
  const { leader, follower, other } = cluster.roles();
  cluster.world.network.setRule({ from: leader, to: other }, { kind: 'delay', delayMs: 150 });
  for (const node of [leader, follower]) {
    for (const request of [write, read]) {
      // With two requests, a single one queues up behind the first.
      for (const count of [1, 2, 4]) {
        const what = `the mean time in ms of ${request[0]} at ${node}, ${count} at a time,`;
        ensureAtMost(what, await meanLatencyMs(cluster, node, request, count), 30);
      }
    }
  }
}

async function replicatesEfficiently(cluster: CheckedCluster): Promise<void> {
  const { world } = cluster;
  const { leader, follower } = cluster.roles();
  const { disk } = world.machine(leader);
  let entries = 0;
  world.network.observe(({ to }, frame, phase) => {
    const message = raftMessageOf(frame);
    if (phase === 'sent' && to === follower && message?.kind === 'append') entries += message.entries.length;
  });
  let { syncs } = disk;
  await cluster.fill(200);
  ensureAtMost('the number of syncs for 200 concurrent writes', disk.syncs - syncs, 50);
  ({ syncs } = disk);
  // More appends than may be in flight.
  for (let n = 0; n < 140; n++) await cluster.fill(1);
  ensureAtMost('the number of syncs for 140 single writes', disk.syncs - syncs, 150);
  await cluster.pass(100);
  ensureEqual(`the number of entries sent to ${follower}`, entries, 340);
  cluster.cutOff(follower);
  await cluster.fill(1);
  await cluster.pass(200);
  await cluster.fill(10);
  ensureEqual(`the number of entries sent to the silent ${follower}`, entries - 340, 1);
}

async function shedsLoad(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  const { leader, follower } = cluster.roles();
  const isRequest = (frame: PeerFrame): boolean => frame.kind !== 'raft' || frame.message.kind === 'ask-read';
  world.network.adversary = (_, frame) => (isRequest(frame.payload() as PeerFrame) ? 'drop' : 'pass');
  const answers = await api.attemptMany(follower, maxPending + 1, (n) => (n % 2 === 0 ? write : read));
  for (const answer of answers) ensureCode(answer, 'timeout', 'overloaded');
  ensureEqual(
    'the number of requests that were accepted',
    answers.filter(({ isDefinite }) => !isDefinite).length,
    maxPending,
  );
  const retried = api.send(follower, read);
  await cluster.pass(200);
  world.network.adversary = undefined;
  ensureCode(await cluster.wait(retried), 'ok');
  ensure(
    (await api.metrics(follower))['pending_requests'] === 0,
    `${follower} still holds requests that it has answered`,
  );
  cluster.kill(leader);
  await cluster.pass(20);
  ensureCode(await api.attempt(follower, write), 'not-forwarded');
}

async function boundsBuffers(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  const { leader, follower } = cluster.roles();
  let bytes = 0;
  world.network.observe(({ from }, frame, phase) => {
    if (phase === 'sent' && from === follower) bytes += frame.bytes.length;
  });
  world.network.setRule({ from: follower, to: leader }, { kind: 'drop' });
  const forward = (count: number, length: number) =>
    api.attemptMany(follower, count, () => ['PUT /registers/k', 'x'.repeat(length)]);
  await forward(30, 60_000);
  ensureAtMost('the number of bytes queued for a dead link', bytes, 1_300_000);
  // Small messages, such as votes, still get their chance.
  for (const answer of await forward(1, 1)) ensureCode(answer, 'timeout');
}

export const loadChecks: readonly FeatureCheck[] = [
  {
    claim: 'a request waits for neither a heartbeat nor a slow follower',
    flags: [`--heartbeat-ms=${slowHeartbeatMs}`, '--election-ms=1500'],
    run: answersPromptly,
  },
  { claim: 'a leader batches its syncs, and sends each entry once', run: replicatesEfficiently },
  { claim: 'requests that cannot finish time out or are refused', run: shedsLoad },
  { claim: 'a node queues little for a dead link', run: boundsBuffers },
];
