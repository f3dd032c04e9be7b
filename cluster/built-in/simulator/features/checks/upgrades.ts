// Data that earlier versions have written. One node has the final state in a snapshot, one has only its log, and one needs both. If
// a replay differs from what the earlier version computed, the Raft oracle thus sees different states. The recorded answers show a
// change that affects all nodes alike.

import type { CheckedCluster } from '../checked-cluster.ts';
import { restore } from '../data-files.ts';
import { type EarlierData, unpack } from '../earlier-data/earlier-data.ts';
import { format3 } from '../earlier-data/format-3.ts';
import { format4 } from '../earlier-data/format-4.ts';
import { format4Sharded } from '../earlier-data/format-4-sharded.ts';
import { withoutLimits } from '../earlier-data/without-limits.ts';
import { ensureEqual, type FeatureCheck } from '../feature-check.ts';

const recordings: readonly EarlierData[] = [withoutLimits, format3, format4, format4Sharded];

async function servesEarlierData(cluster: CheckedCluster, data: EarlierData): Promise<void> {
  const { api, nodes, world } = cluster;
  cluster.note(`the nodes start with the data of version ${data.writtenBy}`);
  for (const node of nodes) {
    const machine = world.machine(node);
    restore(machine, unpack(data, node, machine.dataDirectory));
  }
  cluster.start(...nodes);
  // Every group elects its leader.
  await cluster.pass(3_000);
  for (const { request, expected } of data.steps) {
    const isRead = request[0].startsWith('GET ');
    for (const node of isRead ? nodes : [cluster.anyNode()]) {
      const { to, code, body } = await api.ask(node, request);
      ensureEqual(`the answer to ${to}`, code === 'ok' ? body : code, expected);
    }
  }
  // The new entries and the upgraded files must be readable along with the old ones.
  await cluster.settle();
  await cluster.restartAll();
}

export const upgradeChecks: readonly FeatureCheck[] = recordings.map((data) => ({
  claim: 'the data of an earlier version replays to the same state',
  flags: [...data.flags, '--require-data'],
  startsNodes: true,
  run: (cluster) => servesEarlierData(cluster, data),
}));
