// The nodes that did not catch up after the last heal.

import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../checkers/plural.ts';
import { bytesText } from '../../core/bytes-text.ts';
import type { LaggingFollower } from '../../facts/recorded-facts.ts';
import { type JudgedRun, roleOf } from '../excuses/excuse.ts';
import type { Failure } from './failure.ts';
import { staleReplicasOf } from './stale-replicas.ts';

const slowSyncAdvice = 'if replicas sync more slowly, raise --final-timeout';

export function lagFailures(run: JudgedRun): readonly Failure[] {
  const stale = staleFailures(run);
  const followers = (run.laggingFollowers ?? [])
    .filter(({ node }) => !stale.some((failure) => failure.node === node))
    .map((follower) => followerFailure(follower, run));
  return [...stale, ...followers];
}

function staleFailures(run: JudgedRun): readonly Failure[] {
  const replicas = staleReplicasOf(run.timeline.history, run.plan);
  return replicas.map(({ node, missing, writes }, i) => ({
    node,
    kind: 'stale',
    signature: `${roleOf(node, run)} lacks acknowledged writes`,
    share: missing / writes,
    detail: `its last reads still lack ${missing} of ${plural(writes, 'acknowledged write')} at the final timeout${i === replicas.length - 1 ? `; ${slowSyncAdvice}` : ''}`,
  }));
}

function remarkOn({ sentBytes = 0, snapshots = 0, refusals = 0 }: LaggingFollower): string {
  const clauses = [
    ...(snapshots > 0 ? [`it was sent a snapshot ${plural(snapshots, 'time')}`] : []),
    ...(refusals > 0 ? [`it refused at least ${plural(refusals, 'append')}`] : []),
    ...(sentBytes > 0 ? [`${bytesText(sentBytes)} were sent to it in vain`] : []),
  ];
  if (clauses.length === 0) return slowSyncAdvice;
  const remark = `${list(clauses)} in that time`;
  // Bytes alone may belong to a single transfer that has yet to end.
  return snapshots + refusals > 0
    ? remark
    : `${remark}; if one snapshot is that large, raise --final-timeout`;
}

function followerFailure(follower: LaggingFollower, run: JudgedRun): Failure {
  const { node, index, owed, waitedMs, unseen } = follower;
  const although = `although index ${owed} was committed before the last heal`;
  return {
    node,
    kind: 'stale',
    isFollower: true,
    unseen,
    signature: `${roleOf(node, run)} lacks committed entries`,
    share: 1,
    detail:
      unseen !== undefined
        ? `it was last seen at index ${index}, ${although}`
        : `it stayed at index ${index} for ${Math.floor(waitedMs / 1000)} s, ${although}; ${remarkOn(follower)}`,
  };
}
