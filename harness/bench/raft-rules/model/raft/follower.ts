// The follower's side of replication (figures 2 and 13).

import { Log, type Position } from './log.ts';
import type { Append, FollowerReply, LeaderRequest, Outcome, Packet, Snapshot } from './messages.ts';
import type { RaftNode } from './node.ts';

export function handleLeaderRequest(node: RaftNode, { from, call }: Packet, request: LeaderRequest): void {
  const lastIndex = node.log.length;
  const outcome = follow(node, request);
  const { term, commit } = node;
  const reply: FollowerReply = { type: 'follower-reply', term, request, lastIndex, commit, ...outcome };
  const to = request.type === 'snapshot' ? request.leader : from;
  if (request.type === 'append' && reply.matchIndex)
    acknowledge(node, { from: node.name, to, call, message: reply });
  else node.reply(to, reply, call);
}

function acknowledge(node: RaftNode, ack: Packet<FollowerReply>): void {
  const { to, call, message } = ack;
  const { matchIndex = 0 } = message;
  const isEarly = node.has('acks-synced-index') && matchIndex > node.syncedIndex;
  if (isEarly) {
    node.syncTerm();
    node.reply(to, { ...message, matchIndex: node.syncedIndex }, call);
  }
  if (!isEarly && !node.has('merges-acks')) {
    node.sync();
    node.reply(to, message, call);
  } else if (matchIndex >= (node.pendingAck?.message.matchIndex ?? 0)) node.pendingAck = ack;
}

function follow(node: RaftNode, request: LeaderRequest): Outcome {
  if (request.term < node.term && !node.world.triggers('follows-old-leader'))
    return node.has('empty-reply-to-old-leader') ? { success: true, matchIndex: 0 } : { success: false };
  if (request.term !== node.term) node.enterTerm(request.term);
  node.role = 'follower';
  node.heardLeaderAt = node.world.now;
  node.resetElectionTimer();
  if (request.type === 'heartbeat') {
    node.commitTo(request.commit);
    return { success: true };
  }
  if (node.sometimes('refuses-while-busy', 0.05)) return { success: false };
  const outcome = request.type === 'append' ? append(node, request) : install(node, request);
  if (outcome.success) node.syncTerm();
  return outcome;
}

function append(node: RaftNode, { prev, entries, commit }: Append): Outcome {
  const { world } = node;
  if (prev.index === 0 && entries.length === 0) return { success: true, matchIndex: 0 };
  if (prev.index < node.commit && node.has('acks-commit-index'))
    return { success: true, matchIndex: node.commit };
  const refusal = checkConsistency(node, prev);
  const count = node.sometimes('partial-success', 0.2)
    ? world.random.integer(entries.length)
    : entries.length;
  const matchIndex = refusal === undefined ? prev.index + count : 0;
  if (refusal === undefined) node.log = node.log.mergedWith(entries.slice(0, count));
  node.commitTo(Math.min(commit, matchIndex));
  if (Math.min(commit, node.log.length) > node.commit && world.triggers('commits-unmatched'))
    node.commitTo(commit);
  if (refusal !== undefined) return refusal;
  const hasTail = node.log.length > matchIndex;
  if (hasTail && world.triggers('always-truncates')) node.log = node.log.truncatedTo(matchIndex);
  return {
    success: true,
    matchIndex: hasTail && world.triggers('acks-whole-log') ? node.log.length : matchIndex,
  };
}

/** Returns the refusal, if there is one. */
function checkConsistency(node: RaftNode, prev: Position): Outcome | undefined {
  const { log } = node;
  if (prev.index < log.snapshotIndex)
    return node.has('refuses-below-snapshot')
      ? { success: false, conflictIndex: log.snapshotIndex + 1 }
      : undefined;
  if (prev.index > log.length) return { success: false, conflictIndex: log.length + 1 };
  if (log.has(prev) || node.world.triggers('skips-consistency-check')) return undefined;
  if (node.has('truncates-on-refusal')) node.log = log.truncatedTo(prev.index - 1);
  const conflictTerm = log.termAt(prev.index);
  return { success: false, conflictTerm, conflictIndex: log.firstIndexOf(conflictTerm) };
}

function install(node: RaftNode, { last, contents, chunk }: Snapshot): Outcome {
  if (chunk === 'first') {
    node.incomingSnapshot = last.index;
    return { success: true };
  }
  if (chunk === 'last' && node.incomingSnapshot !== last.index) return { success: false };
  if (last.index > node.commit) {
    node.log = new Log(node.log.has(last) ? node.log.entries : contents, last.index);
    node.commitTo(last.index);
    if (last.term < node.term && node.world.triggers('term-from-snapshot')) node.term = last.term;
  }
  node.sync();
  return { success: true, matchIndex: node.has('acks-commit-index') ? node.commit : last.index };
}
