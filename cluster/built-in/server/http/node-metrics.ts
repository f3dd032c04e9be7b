// The metrics of a node, as text for Prometheus.

import type { Histogram } from '../histogram.ts';
import type { Replica } from '../replica.ts';
import type { Requests } from '../requests.ts';
import type { Storage } from '../storage/storage.ts';

type Metric = readonly [name: string, about: string, value: number];

const prefix = 'faultline_register_';

export function nodeMetrics(
  replica: Replica,
  requests: Pick<Requests, 'pending' | 'reads'>,
  storage: Pick<Storage, 'meter' | 'segments' | 'bytesWritten'>,
): string {
  const { role, term, commit, lastIndex, counts } = replica.status();
  const { counters } = replica;
  const { syncs, slowSyncs } = storage.meter;
  const metrics: readonly Metric[] = [
    ['term', 'The current term.', term],
    ['is_leader', '1 on the leader, otherwise 0.', role === 'leader' ? 1 : 0],
    ['last_index', 'The last entry of the log.', lastIndex],
    ['commit_index', 'The last entry known to be committed.', commit],
    ['applied_index', 'The last entry applied.', replica.applied],
    ['snapshot_index', 'The last entry in the newest snapshot.', replica.snapshotIndex],
    ['registers', 'Keys that hold a value.', replica.register.size],
    ['sessions', 'Client sessions.', replica.state.sessions.size],
    ['pending_requests', 'Requests that are not answered yet.', requests.pending],
    ['waiting_proposals', 'Proposals that wait for the disk.', replica.waitingProposals],
    ['log_segments', 'Files of the log.', storage.segments],
    ['elections_started_total', 'Elections started by this node.', counts.electionsStarted],
    ['leader_changes_total', 'How often a new leader became known.', counts.leaderChanges],
    ['proposals_dropped_total', 'Refused proposals.', counts.proposalsDropped],
    ['snapshots_sent_total', 'Snapshots sent to followers.', counts.snapshotsSent],
    ['rounds_total', 'Rounds of messages started as leader.', counts.rounds],
    ['batches_total', 'Batches of inputs; each is at most one sync.', counters.batches],
    ['entries_applied_total', 'Entries applied.', counters.applied],
    ['snapshots_taken_total', 'Snapshots taken by this node.', replica.snapshotsTaken],
    ['snapshots_restored_total', 'Snapshots received from a leader.', counters.snapshotsRestored],
    ['disk_bytes_written_total', 'Bytes written to disk.', storage.bytesWritten],
    ['disk_syncs_total', 'Syncs of files and directories.', syncs.count],
    ['slow_disk_syncs_total', 'Syncs that took more than a second.', slowSyncs],
  ];
  const lines = metrics.flatMap(([name, about, value]) => [
    ...header(name, about, name.endsWith('_total') ? 'counter' : 'gauge'),
    `${prefix}${name} ${value}`,
  ]);
  const durations = [
    ...histogram('disk_sync_ms', 'Duration of syncs in milliseconds.', syncs),
    ...histogram('read_ms', 'How long reads waited for a state that is fresh enough.', requests.reads),
  ];
  return `${[...lines, ...durations].join('\n')}\n`;
}

function header(name: string, about: string, kind: string): readonly string[] {
  return [`# HELP ${prefix}${name} ${about}`, `# TYPE ${prefix}${name} ${kind}`];
}

function histogram(name: string, about: string, { upToMs, count, sumMs }: Histogram): readonly string[] {
  const buckets = [...upToMs, ['+Inf', count] as const];
  return [
    ...header(name, about, 'histogram'),
    ...buckets.map(([bound, counted]) => `${prefix}${name}_bucket{le="${bound}"} ${counted}`),
    `${prefix}${name}_sum ${sumMs}`,
    `${prefix}${name}_count ${count}`,
  ];
}
