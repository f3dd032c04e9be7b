// What a node reports about itself: its status, its metrics and its log.

import type { CheckedCluster } from '../checked-cluster.ts';
import { ensure, ensureEqual, type FeatureCheck } from '../feature-check.ts';

/** Nothing in this check causes them, or they are zero in an idle cluster. */
const mayBeZero = /^(?:pending_requests|waiting_proposals|slow_disk_syncs_total)$|_bucket(?!\{le="1000")/;
const loggedEvents: readonly string[] = [
  'started in term',
  'starting an election',
  'voting for',
  'elected leader',
  'following',
  'stepped down',
  'took a snapshot',
  "installed the leader's snapshot",
];

async function statusIsTrue(cluster: CheckedCluster): Promise<void> {
  const { api, nodes } = cluster;
  const hashes = new Set<string>();
  const changes = [
    ['PUT /registers/k', 1],
    ['PUT /registers/k', 2],
    ['POST /sessions'],
    ['DELETE /sessions/1'],
  ] as const;
  for (const change of changes) {
    await api.succeeds('n1', change);
    await cluster.pass(200);
    const { leader } = cluster.roles();
    const { term, lastIndex, hash } = await api.status(leader);
    ensure(!hashes.has(hash), `${change[0]} did not change the hash`);
    hashes.add(hash);
    for (const node of nodes) {
      const status = await api.status(node);
      const expected = {
        leader,
        term,
        hash,
        commit: lastIndex,
        applied: lastIndex,
        logOnDisk: { term, index: lastIndex },
      };
      for (const name of Object.keys(expected) as (keyof typeof expected)[])
        ensureEqual(`${name} in ${node}'s status`, status[name], expected[name]);
      ensure(
        node === leader || (status.lastContactMs[leader] ?? Infinity) < 100,
        `${node} reports no recent contact with its leader`,
      );
    }
  }
}

async function activityIsReported(cluster: CheckedCluster): Promise<void> {
  const { api, world, nodes } = cluster;
  const { leader, follower } = cluster.roles();
  cluster.kill(follower);
  void api.send(leader, ['POST /transfer', { to: follower }]);
  await cluster.pass(20);
  await api.succeeds(leader, ['POST /sessions']);
  await api.succeeds(leader, ['POST /snapshot', { keepEntries: 0 }]);
  cluster.start(follower);
  await cluster.settle();
  await api.succeeds(leader, ['POST /transfer']);
  const totals = new Map<string, number>([['term', 0]]);
  for (const node of nodes)
    for (const [name, value] of Object.entries(await api.metrics(node)))
      totals.set(name, (totals.get(name) ?? 0) + value);
  for (const [name, total] of totals)
    ensure(total > 0 || mayBeZero.test(name), `the metric ${name} is ${total} on all nodes`);
  ensureEqual('the number of slow syncs', totals.get('slow_disk_syncs_total'), 0);
  const lines = (): readonly string[] => world.machines.flatMap(({ log }) => log.map(({ text }) => text));
  for (const event of loggedEvents)
    ensure(
      lines().some((line) => line.startsWith(event)),
      `no node logged "${event}"`,
    );
  await cluster.settle();
  const { length } = lines();
  await cluster.settle();
  ensureEqual('the number of log lines for ordinary requests', lines().length - length, 0);
}

export const monitoringChecks: readonly FeatureCheck[] = [
  { claim: 'the status of a node is true', run: statusIsTrue },
  { claim: 'metrics and logs show what the nodes did', run: activityIsReported },
];
