// The nodes that did not catch up after the last heal.

import { plural } from '../../../../checkers/plural.ts';
import type { LaggingFollower } from '../../../facts/recorded-facts.ts';
import { excuseOutage } from '../../excuses/excuses.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { staleReplicasOf } from '../../record/stale-replicas.ts';
import type { Failure } from './failure.ts';

const behind = { kind: 'stale', claim: 'did not catch up' } as const;
const slowSyncAdvice = 'if replicas sync more slowly, raise --final-timeout';

export function lagFailures(run: JudgedRun): readonly Failure[] {
  const stale = staleFailures(run);
  const followers = (run.laggingFollowers ?? [])
    .filter(({ node }) => owesIndex(node, run) && !stale.some((failure) => failure.node === node))
    .map(followerFailure);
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
    ...behind,
    detail: `its last reads still lack ${missing} of ${plural(writes, 'acknowledged write')} at the final timeout${i === replicas.length - 1 ? `; ${slowSyncAdvice}` : ''}`,
  }));
}

function followerFailure(follower: LaggingFollower): Failure {
  const { node, index, owed, waitedMs, snapshots } = follower;
  const sent =
    snapshots === undefined ? '' : `; it was sent ${plural(snapshots, 'snapshot message')} in that time`;
  const advice =
    index === 0 ? "if it keeps no data, return the role 'witness' from `status`" : slowSyncAdvice;
  return {
    node,
    ...behind,
    detail: `it stayed at index ${index} for ${Math.floor(waitedMs / 1000)} s, although index ${owed} was committed before that${sent}; ${advice}`,
  };
}
