// The nodes that did not catch up after the last heal.

import { plural } from '../../../../checkers/plural.ts';
import type { LaggingFollower } from '../../../facts/recorded-facts.ts';
import { excuseOutage } from '../../excuses/excuses.ts';
import { type JudgedRun, roleOf } from '../../record/judged-run.ts';
import { staleReplicasOf } from '../../record/stale-replicas.ts';
import type { Failure } from './failure.ts';

const slowSyncAdvice = 'if replicas sync more slowly, raise --final-timeout';

export function lagFailures(run: JudgedRun): readonly Failure[] {
  const stale = staleFailures(run);
  const followers = (run.laggingFollowers ?? [])
    .filter(({ node }) => owesIndex(node, run) && !stale.some((failure) => failure.node === node))
    .map((follower) => followerFailure(follower, run));
  return [...stale, ...followers];
}

/** A node owes no index if you have asked for or accepted what keeps it behind, such as damage to its data. */
export function owesIndex(node: string, run: JudgedRun): boolean {
  return excuseOutage({ nodes: [node] }, run)?.effect !== 'unknown';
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

function followerFailure(follower: LaggingFollower, run: JudgedRun): Failure {
  const { node, index, owed, waitedMs, snapshots } = follower;
  const sent =
    snapshots === undefined ? '' : `; it was sent ${plural(snapshots, 'snapshot message')} in that time`;
  return {
    node,
    kind: 'stale',
    signature: `${roleOf(node, run)} lacks committed entries`,
    share: 1,
    detail: `it stayed at index ${index} for ${Math.floor(waitedMs / 1000)} s, although index ${owed} was committed before the last heal${sent}; ${slowSyncAdvice}`,
  };
}
