// Several Raft groups in one node: moving shards, their sessions, and stopping a group.

import { shardOf } from '../../../sharding/shards.ts';
import { type Answer, type ApiRequest, ensureCode } from '../api-client.ts';
import type { CheckedCluster } from '../checked-cluster.ts';
import { ensure, ensureEqual, type FeatureCheck } from '../feature-check.ts';
import { compareKeys, follow } from '../follow-model.ts';
import { inSession, type ModelStep, modelKeys, RegisterModel } from '../register-model.ts';
import { increment, openSession } from './sessions.ts';

const groups = 3;
const sessionsPerShard = 256;

const move = (key: string, to: number): ApiRequest => ['POST /shards', { shard: shardOf(key), to }];

/** Outside a session, a sharded node runs each command as a transaction. */
function asTransaction({ request, expected }: ModelStep): ModelStep {
  const isImpossible = typeof expected === 'object' && 'found' in expected && !('swapped' in expected);
  return { request, expected: isImpossible ? 'impossible' : expected };
}

async function shardsMove(cluster: CheckedCluster): Promise<void> {
  const { api, random } = cluster;
  const model = new RegisterModel(random);
  const session = await openSession(cluster);
  for (let sequence = 1; sequence <= 20; sequence++) {
    const retried = inSession(model.drawCommand(), session, sequence);
    await follow(cluster, retried);
    await follow(cluster, asTransaction(model.drawCommand()));
    const [node, key, to] = [cluster.anyNode(), random.pick(modelKeys), random.integer(groups)];
    await api.succeeds(node, move(key, to), { moved: true });
    const owners = (await api.succeeds(node, ['GET /shards']))['groups'] as number[] | undefined;
    ensureEqual('the group of the moved shard', owners?.[shardOf(key)], to);
    // The other nodes still expect the shard in its old group.
    await follow(cluster, model.read(key));
    await follow(cluster, retried);
    if (sequence === 10) await cluster.restartAll();
  }
  await compareKeys(cluster, model);
  for (const key of modelKeys) await api.succeeds('n1', move(key, 1));
  await cluster.pass(200);
  const firstGroup = cluster.world.machine('n1').watched?.replica?.register;
  for (const key of modelKeys) ensureEqual(`what the old group kept of ${key}`, firstGroup?.read(key), {});
}

async function movesLoseNothing(cluster: CheckedCluster): Promise<void> {
  const { api, random, nodes } = cluster;
  const session = await openSession(cluster);
  const sums: unknown[] = [];
  for (let round = 0; round < 8; round++) {
    const requests = nodes.map((_, i) => increment(session, round * nodes.length + i));
    const overlapping: Promise<Answer>[] = [];
    for (const request of requests) {
      for (const each of [move('count', random.integer(groups)), request, request])
        overlapping.push(api.send(cluster.anyNode(), each));
      await cluster.pass(random.integer(15));
    }
    // Another node has to complete the moves.
    if (round % 4 === 3) await cluster.restartAll();
    await cluster.wait(Promise.all(overlapping));
    for (const request of requests) sums.push((await api.succeeds(cluster.anyNode(), request))['value']);
  }
  ensure(new Set(sums).size === sums.length, 'two increments returned the same sum');
  await api.succeeds('n1', ['GET /registers/count'], { value: sums.length });
}

async function laggingNodeCopiesNothing(cluster: CheckedCluster): Promise<void> {
  const { api, world } = cluster;
  await api.succeeds('n1', move('a', 0));
  await api.succeeds('n1', move('b', 1));
  const { leader, follower } = cluster.roles();
  // Both learn where the shard is.
  for (const node of [leader, follower]) await api.succeeds(node, ['GET /registers/a']);
  // Without the new group, this node can only begin the move.
  await api.succeeds(leader, ['POST /groups', { stop: 1 }]);
  await api.eventuallySucceeds(follower, ['PUT /registers/b', 1]);
  world.network.adversary = ({ to }, { bytes }) =>
    to === follower && bytes.includes('latest') ? 'drop' : 'pass';
  await api.succeeds(leader, ['PUT /registers/a', 'latest']);
  await api.isRefused(leader, move('a', 1), 'no-leader');
  // This request cannot change a string, but makes the follower try to complete the move.
  await api.attempt(follower, ['POST /registers/a/add', 0]);
  world.network.adversary = undefined;
  await api.eventuallySucceeds(follower, ['GET /registers/a']);
  await api.succeeds(follower, ['GET /registers/a'], { value: 'latest' });
}

async function groupsAreIndependent(cluster: CheckedCluster): Promise<void> {
  const { api, nodes } = cluster;
  await api.succeeds('n1', move('a', 0));
  await api.succeeds('n1', move('b', 1));
  for (const node of nodes) await api.succeeds(node, ['POST /groups', { stop: 0 }], { stopped: true });
  ensureEqual('the role in a stopped group', (await api.status('n1')).role, 'stopped');
  for (const request of [
    ['PUT /registers/a', 1],
    move('a', 1),
    ['PUT /registers/a?session=99&sequence=1', 1],
  ] as const)
    await api.isRefused('n1', request, 'no-leader');
  await api.succeeds('n1', ['PUT /registers/b', 2]);
  await openSession(cluster);
  await api.isRefused('n1', move('b', 0), 'no-leader');
  await api.isRefused('n1', ['GET /registers/b'], 'no-leader');
  for (const node of [...nodes, 'n1']) {
    await api.succeeds(node, ['POST /groups', { start: 0 }], { started: true });
    ensure((await api.status(node)).role !== 'stopped', `${node} has not started its group`);
  }
  await api.eventuallySucceeds('n2', ['PUT /registers/a', 1]);
  await api.succeeds('n2', ['GET /registers/b'], { value: 2 });
  for (const node of nodes) await cluster.terminate(node);
}

async function enforcesLimits(cluster: CheckedCluster): Promise<void> {
  const { api } = cluster;
  const outcomes: readonly (readonly [ApiRequest, string])[] = [
    [['GET /ping'], 'ok'],
    [move('a', groups), 'bad-request'],
    [['POST /groups', { stop: groups }], 'bad-request'],
    [['PUT /registers/%00a', 1], 'bad-request'],
    [['PUT /registers/a'], 'bad-request'],
    [['PUT /shards'], 'method-not-allowed'],
    [['GET /groups'], 'method-not-allowed'],
    [['POST /txn', {}], 'not-found'],
  ];
  for (const [request, code] of outcomes) ensureCode(await api.ask('n1', request), code);
  // Each group has its leader then.
  await cluster.pass(1_000);
  const [evicted, kept] = [await openSession(cluster), await openSession(cluster)];
  for (const session of [evicted, kept]) await api.succeeds('n1', increment(session, 1));
  for (let n = 1; n < sessionsPerShard; n++)
    await api.succeeds('n1', increment(await openSession(cluster), 1));
  await api.succeeds('n1', move('count', (shardOf('count') + 1) % groups));
  await api.isRefused('n1', increment(evicted, 1), 'unknown-session');
  await api.succeeds('n1', increment(kept, 1), { added: true, value: 2 });
}

const flags = [`--groups=${groups}`];

export const shardingChecks: readonly FeatureCheck[] = [
  { claim: 'a shard moves with its keys and sessions', flags, run: shardsMove },
  {
    claim: 'concurrent and interrupted moves neither lose nor repeat a command',
    flags,
    run: movesLoseNothing,
  },
  { claim: 'a node that lags behind copies no outdated shard', flags, run: laggingNodeCopiesNothing },
  { claim: 'a stopped group affects only its own shards', flags, run: groupsAreIndependent },
  {
    claim: 'a sharded node refuses invalid requests and evicted sessions',
    nodes: 1,
    flags,
    run: enforcesLimits,
  },
];
