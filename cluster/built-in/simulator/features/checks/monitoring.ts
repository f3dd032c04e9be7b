// What a node reports about itself: its status, its metrics and its log.

import type { CheckedCluster } from '../checked-cluster.ts';
import { ensure, ensureEqual, type FeatureCheck } from '../feature-check.ts';

/** After the script below, each of these is positive on some node. */
const activeMetrics: readonly string[] = [
  'term',
  'is_leader',
  'last_index',
  'commit_index',
  'applied_index',
  'snapshot_index',
  'registers',
  'sessions',
  'log_segments',
  'elections_started_total',
  'leader_changes_total',
  'proposals_dropped_total',
  'snapshots_sent_total',
  'rounds_total',
  'batches_total',
  'entries_applied_total',
  'snapshots_taken_total',
  'snapshots_restored_total',
  'disk_bytes_written_total',
  'disk_syncs_total',
  'disk_sync_ms_sum',
  'disk_sync_ms_bucket{le="1000"}',
  'disk_sync_ms_bucket{le="+Inf"}',
  'read_ms_count',
  'read_ms_bucket{le="+Inf"}',
];
const idleMetrics: readonly string[] = ['pending_requests', 'waiting_proposals', 'slow_disk_syncs_total'];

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
  const { api, nodes } = cluster;
  const { leader, follower } = cluster.roles();
  cluster.kill(follower);
  void api.send(leader, ['POST /transfer', { to: follower }]);
  await cluster.pass(20);
  await api.succeeds(leader, ['POST /sessions']);
  await api.succeeds(leader, ['POST /snapshot', { keepEntries: 0 }]);
  cluster.start(follower);
  await cluster.settle();
  const totals = new Map<string, number>();
  for (const node of nodes)
    for (const [name, value] of Object.entries(await api.metrics(node)))
      totals.set(name, (totals.get(name) ?? 0) + value);
  for (const name of activeMetrics) {
    const total = totals.get(name);
    ensure(total !== undefined && total > 0, `the metric ${name} is ${total ?? 'absent'} on all nodes`);
  }
  for (const name of idleMetrics) ensureEqual(`the metric ${name}`, totals.get(name), 0);
}

/** The wording is not specified. */
async function logsEvents(cluster: CheckedCluster): Promise<void> {
  const { nodes, world } = cluster;
  const nodesThatLog = async (event: () => Promise<unknown>): Promise<readonly string[]> => {
    const before = nodes.map((node) => world.machine(node).log.length);
    await event();
    return nodes.filter((node, i) => world.machine(node).log.length !== before[i]);
  };
  ensureEqual(
    'the list of nodes that logged an election',
    await nodesThatLog(() => cluster.transfer()),
    nodes,
  );
  ensureEqual(
    'the list of nodes that logged ordinary requests',
    await nodesThatLog(() => cluster.settle()),
    [],
  );
}

export const monitoringChecks: readonly FeatureCheck[] = [
  { claim: 'the status of a node is true', run: statusIsTrue },
  { claim: 'metrics show what the nodes did', run: activityIsReported },
  { claim: 'nodes log elections, and no ordinary requests', run: logsEvents },
];
