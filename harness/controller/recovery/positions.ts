// Where each node is in its replicated log, as its status or its Raft messages show.

import { type AppendReply, endOf, type RaftEvent } from '../../../checkers/raft/events.ts';
import { is, type MessageStep, type Step } from '../../../checkers/raft/steps.ts';
import { type Visitor, walk } from '../../../checkers/raft/walk.ts';
import type { UnseenFollower } from '../../facts/recorded-facts.ts';
import type { StatusSample } from '../../facts/status-lines.ts';
import { isLeader } from '../../verdict/details.ts';

export interface NodePosition {
  readonly node: string;
  /** On the history's clock, in nanoseconds. */
  readonly time: number;
  readonly index: number;
  /** Whether the entries up to this index are known to be committed. */
  readonly isCommitted: boolean;
  readonly isLeading: boolean;
}

/** The positions in one log, in order of time. */
export type LogPositions = readonly NodePosition[];

export interface SeenPositions {
  readonly source: UnseenFollower['source'];
  readonly logs: readonly LogPositions[];
  /** Why no further ones will be seen, as a clause. */
  readonly cutOffReason?: string | undefined;
}

/** Without a leader, a commit index or a hash, each node's applied index may count something of its own. */
function showsSharedLog(sample: StatusSample): boolean {
  return isLeader(sample) || sample.commitIndex !== undefined || sample.hash !== undefined;
}

/** Such a member votes, and keeps no data. */
function isWitness({ role = '' }: StatusSample): boolean {
  return /witness|arbiter/i.test(role);
}

export function positionsInStatus(samples: readonly StatusSample[]): readonly LogPositions[] {
  const logs: LogPositions[] = [];
  for (const group of Map.groupBy(samples, (sample) => sample.group).values()) {
    if (!group.some(showsSharedLog)) continue;
    // Some entries are never applied, so the two indexes are not compared with each other.
    const field = group.some(({ appliedIndex }) => appliedIndex !== undefined)
      ? 'appliedIndex'
      : 'commitIndex';
    const positions: NodePosition[] = [];
    for (const sample of group) {
      const { node, time, [field]: index } = sample;
      if (index !== undefined && !isWitness(sample))
        positions.push({ node, time, index, isCommitted: true, isLeading: isLeader(sample) });
    }
    if (positions.length > 0) logs.push(positions);
  }
  return logs;
}

export function positionsInMessages(events: Iterable<RaftEvent>): readonly LogPositions[] {
  return walk(events, positionsInGroup).map(({ positions }) => positions);
}

/** A leader is at its commit index. A follower is at the highest index that it may have acknowledged. */
function positionsInGroup(): Visitor & { readonly positions: LogPositions } {
  const offered = new Map<string, number>();
  const reached = new Map<string, number>();
  const positions: NodePosition[] = [];
  function visit(step: Step): void {
    const { node, time } = step;
    if (is(step, 'receive', 'append', 'snapshot')) {
      offered.set(node, Math.max(offered.get(node) ?? 0, endOf(step.message)?.index ?? 0));
    } else if (is(step, 'send', 'append')) {
      const { commit = 0 } = step.message;
      if (commit <= 0) return;
      reached.set(node, Math.max(reached.get(node) ?? 0, commit));
      positions.push({ node, time, index: commit, isCommitted: true, isLeading: true });
    } else if (is(step, 'send', 'append-reply')) {
      const acknowledged = maxAcknowledged(step, offered.get(node) ?? 0);
      // The reply to a bare heartbeat says nothing about the log.
      if (acknowledged === 0 && step.message.success !== false) return;
      const index = Math.max(reached.get(node) ?? 0, acknowledged);
      reached.set(node, index);
      positions.push({ node, time, index, isCommitted: false, isLeading: false });
    }
  }
  return { visit, positions };
}

/** `maxOffered` stands in for the requests if they are not known. */
function maxAcknowledged(
  { message, answer: { requests } }: MessageStep<AppendReply>,
  maxOffered: number,
): number {
  if (message.success === false) return 0;
  if (requests.length === 0) return Math.max(maxOffered, message.matchIndex ?? 0);
  let index = message.matchIndex ?? 0;
  for (const { message: request } of requests)
    index = Math.max(index, request.type === 'other' ? maxOffered : (endOf(request)?.index ?? 0));
  return index;
}
