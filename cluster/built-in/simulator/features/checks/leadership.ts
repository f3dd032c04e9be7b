// Elections, transfers and leases.

import { raftMessageOf } from '../../world/network/frames.ts';
import { ensureCode } from '../api-client.ts';
import type { CheckedCluster } from '../checked-cluster.ts';
import { ensureAtMost, ensureEqual, type FeatureCheck } from '../feature-check.ts';

const write = ['PUT /registers/k', 1] as const;
const read = (consistency: string) => [`GET /registers/k?consistency=${consistency}`] as const;

async function leaderStays(cluster: CheckedCluster): Promise<void> {
  const { leaders } = cluster;
  const { leader, follower, other } = cluster.roles();
  for (const direction of ['cut', 'deaf', 'unheard'] as const) {
    const heal = cluster.cutOff(follower, direction);
    await cluster.pass(1_500);
    ensureCode(await cluster.api.attempt(other, write), 'ok');
    heal();
    await cluster.settle();
  }
  ensureEqual('the leadership', cluster.leaders, leaders);
  ensureEqual(`the leader that ${follower} knows`, (await cluster.api.status(follower)).leader, leader);
}

async function transfers(cluster: CheckedCluster): Promise<void> {
  const { api } = cluster;
  const { leader, follower, other } = cluster.roles();
  for (const to of [leader, follower, other, leader]) {
    await api.succeeds(cluster.roles().leader, ['POST /transfer', { to }], { transferred: true });
    ensureEqual('the leader after the transfer', cluster.leader, to);
    await cluster.settle();
  }
  cluster.kill(follower);
  const failing = api.send(leader, ['POST /transfer', { to: follower }]);
  await cluster.pass(20);
  for (const request of [write, ['POST /transfer'], ['POST /membership', { remove: other }]] as const)
    ensureCode(await api.attempt(leader, request), 'transferring');
  ensureCode(await cluster.wait(failing), 'transfer-failed');
  ensureCode(await api.attempt(leader, write), 'ok');
  await api.succeeds(leader, ['POST /transfer']);
  ensureEqual('the leader after a transfer to the best voter', cluster.leader, other);
}

async function successorLoses(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  const { leader, follower } = cluster.roles();
  world.network.adversary = (_, frame) => {
    const kind = raftMessageOf(frame)?.kind;
    return kind === 'vote' || kind === 'pre-voted' ? 'drop' : 'pass';
  };
  ensureCode(await api.attempt(leader, ['POST /transfer', { to: follower }]), 'transfer-failed');
  world.network.adversary = undefined;
  await cluster.settle();
}

async function isolatedLeaderStepsDown(cluster: CheckedCluster): Promise<void> {
  const { api } = cluster;
  const { leader, follower } = cluster.roles();
  await api.succeeds(leader, write);
  await cluster.pass(500);
  cluster.cutOff(leader);
  const pending = [
    [api.send(leader, write), 'abandoned'],
    [api.send(leader, read('linearizable')), 'no-leader'],
    [api.send(leader, read('lease')), 'ok'],
    [api.send(follower, write), 'forward-lost'],
    [api.send(follower, read('linearizable')), 'no-leader', 'not-leader'],
  ] as const;
  await cluster.pass(300);
  ensureCode(await api.attempt(leader, read('lease')), 'no-leader');
  for (const [answer, ...codes] of pending) ensureCode(await cluster.wait(answer), ...codes);
  const refusal = await api.attempt(leader, write);
  ensureCode(refusal, 'no-leader');
  ensureAtMost('the time of the refusal in ms', refusal.tookMs, 400);
  await api.succeeds(leader, read('stale'), { value: 1 });
  await api.succeeds(follower, write);
}

async function requestAwaitsLeader(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  const { leader, follower } = cluster.roles();
  world.network.adversary = ({ from, to }) => (from === leader && to === follower ? 'drop' : 'pass');
  await cluster.waitFor(
    async () => (await api.status(follower)).leader === null,
    `${follower} did not miss its leader`,
    700,
  );
  const waiting = api.send(follower, write);
  await cluster.pass(20);
  world.network.adversary = undefined;
  ensureCode(await cluster.wait(waiting), 'ok');
}

export const leadershipChecks: readonly FeatureCheck[] = [
  { claim: 'a follower with a bad link does not depose the leader', run: leaderStays },
  { claim: 'a transfer moves the leadership, or leaves the leader working', run: transfers },
  { claim: 'a transfer fails if its election does', run: successorLoses },
  {
    claim: 'an isolated leader steps down, and its clients learn why',
    flags: ['--lease-drift-bound=1.1'],
    run: isolatedLeaderStepsDown,
  },
  { claim: 'a request waits briefly for a leader', run: requestAwaitsLeader },
];
