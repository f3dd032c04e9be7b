// How long a store takes to replace its leader, from the failovers of its first trial. Storms keep this pace.

import { cutOffNodes } from '../../../../checkers/faults/connectivity.ts';
import { type FaultSpan, faultSpans, whyWithoutEffect } from '../../../../checkers/faults/fault-spans.ts';
import { isRead } from '../../../../checkers/history/reads.ts';
import { leaderPollMs } from '../../../controller/observers/leaders/watch-leaders.ts';
import type { NodeName } from '../../../core/environment.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { LeaderLine } from '../../../facts/leader-claims.ts';
import { parseRoleTarget } from '../../../nemesis/roles/role-target.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';

export interface WatchedRun extends Pick<TestRun, 'history' | 'plan'> {
  readonly leaders: readonly LeaderLine[];
}

/** Times are in nanoseconds. */
interface Absence {
  readonly nodes: readonly NodeName[];
  readonly from: number;
  readonly to: number;
}

/** The faults that were aimed at the leader. */
export function leaderLosses({ history, plan }: WatchedRun): readonly FaultSpan[] {
  return faultSpans(history, plan.faults).filter(({ value }) => {
    const target = parseRoleTarget(value)?.target ?? value;
    return target === 'primaries' || target === 'leader';
  });
}

/** The lower median, which one slow failover cannot raise. Undefined if no known leader was replaced. */
export function measureElectionMs(run: WatchedRun): number | undefined {
  const lengthsMs = leaderLosses(run)
    .filter(({ outcome }) => outcome.evidence.leaderBasis !== 'none' && !whyWithoutEffect(outcome))
    .flatMap((loss) => failoverMs(run, absenceOf(run, loss)) ?? [])
    .toSorted((a, b) => a - b);
  return lengthsMs[Math.ceil(lengthsMs.length / 2) - 1];
}

function absenceOf({ history, plan }: WatchedRun, loss: FaultSpan): Absence {
  const { evidence } = loss.outcome;
  return {
    nodes: evidence.targets ?? cutOffNodes(evidence, plan.nodes),
    from: history.time(loss.appliedIndex),
    to: loss.healIndex === undefined ? loss.to : history.time(loss.healIndex),
  };
}

/**
 * Nodes are polled, and all clients may be waiting for the lost leader, so both notice its successor late. Each is taken to be late by
 * half the time since its previous attempt.
 */
function failoverMs(run: WatchedRun, absence: Absence): number | undefined {
  const writableAt = firstWritableAt(run, absence);
  if (writableAt === undefined) return undefined;
  return (Math.min(writableAt, firstClaimAt(run, absence) ?? Infinity) - absence.from) / nanosPerMs;
}

function firstWritableAt({ history, plan }: WatchedRun, { nodes, from, to }: Absence): number | undefined {
  let triedAt = from;
  for (const op of history) {
    const isWrite = op.type === 'invoke' && op.process !== 'nemesis' && !isRead(op, plan.reads);
    const completion = history.partner(op.index);
    if (!isWrite || op.time < from || completion === -1) continue;
    const { type, time, node = '' } = history.op(completion);
    if (nodes.includes(node)) continue;
    if (type === 'ok' && time <= to) return time - (op.time - triedAt) / 2;
    triedAt = op.time;
  }
  return undefined;
}

function firstClaimAt({ leaders }: WatchedRun, { nodes, from }: Absence): number | undefined {
  const claim = leaders.find(
    ({ time, node = '', term, isInferred }) =>
      time > from && term !== undefined && !isInferred && !nodes.includes(node),
  );
  return claim && claim.time - Math.min(claim.time - from, leaderPollMs * nanosPerMs) / 2;
}
