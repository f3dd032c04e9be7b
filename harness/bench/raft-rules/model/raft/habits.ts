// Ways in which correct implementations depart from the paper. A habit changes the execution, whereas a spelling does not.

import type { Random } from '../../../../core/random.ts';
import type { MemberHabit } from './members.ts';

export const habitNames = [
  // etcd, hashicorp, MicroRaft, canonical: a pre-vote asks for the next term. As in etcd, only a grant echoes that term.
  'pre-votes',
  // Stores with their own Raft: a pre-vote has the term that its sender is still in.
  'pre-votes-in-current-term',
  // Stores with their own Raft: every reply to a pre-vote has the voter's term.
  'pre-vote-replies-with-own-term',
  // canonical: every reply to a pre-vote echoes its term, even one below the voter's. hashicorp and MicroRaft echo later terms.
  'pre-vote-replies-echo-term',
  // hashicorp, openraft, MicroRaft, canonical: a node with a live leader refuses its vote, and replies with its own, earlier term.
  'sticks-to-leader',
  // openraft: a voter refuses an older log without entering the candidate's term.
  'checks-log-before-term',
  // hashicorp, MicroRaft: a repeated request gets the same vote, even if the voter's log has grown since.
  'repeats-vote-unchecked',
  // The paper (§5.1) lets a candidate retry its requests.
  'retransmits-vote-requests',
  // Transports that deliver at least once.
  'repeats-replies',
  // etcd ignores requests from earlier terms, and canonical ignores entries while it installs a snapshot.
  'leaves-requests-unanswered',
  // etcd: one acknowledgment covers several appends.
  'merges-acks',
  // etcd: a heartbeat has no position, and its commit index is at most the follower's match index.
  'bare-heartbeats',
  // hashicorp: a heartbeat is an append whose position and commit index are 0.
  'zero-heartbeats',
  // etcd: a deposed leader gets an empty reply that has the later term and is not a refusal.
  'empty-reply-to-old-leader',
  // etcd: a follower answers an append or snapshot below its commit index with that index, and stores nothing.
  'acks-commit-index',
  // canonical: a reply acknowledges only the entries that are already synced.
  'acks-synced-index',
  // openraft, MicroRaft: a follower may accept only the first entries of an append.
  'partial-success',
  // hashicorp: a follower refuses an append if it has compacted the previous entry.
  'refuses-below-snapshot',
  // hashicorp refuses an append if its storage fails, and canonical refuses its vote while it installs a snapshot.
  'refuses-while-busy',
  // openraft: a follower deletes a conflicting entry as soon as it refuses the append after it.
  'truncates-on-refusal',
  // MicroRaft: a follower sends its snapshot for the leader, and the reply goes to the leader.
  'snapshots-from-followers',
  // The paper (figure 13), MicroRaft: only the last chunk installs the snapshot.
  'chunked-snapshots',
  // etcd, hashicorp, canonical: a leader sends more entries without waiting for a reply.
  'pipelining',
  // etcd, canonical: a leader sends entries while it is still writing them.
  'sends-before-sync',
  // etcd with asynchronous writes: vote requests and heartbeat replies do not wait for the disk. Here, refusals do not either.
  'sends-unstored-term',
  // openraft: a leader that restarts continues to lead in the same term.
  'leads-after-restart',
  // All five libraries: some nodes get the log, but do not vote.
  'learners',
  // The paper's figure 2: a new leader appends nothing until a client asks.
  'no-initial-entry',
  // etcd, hashicorp, canonical: logs begin with a configuration entry of term 1, which had no leader.
  'bootstrap-entry',
  // Stores with their own Raft: a reply to a vote request has the term that the voter had before it.
  'vote-replies-with-old-term',
] as const;

export type Habit = (typeof habitNames)[number] | MemberHabit;

export function drawHabits(random: Random): Habit[] {
  const share = random.pick([0.05, 0.15, 0.3, 0.5]);
  return habitNames.filter(() => random.next() < share);
}

export function usesPreVotes(habits: readonly Habit[]): boolean {
  return habits.some((habit) => habit.startsWith('pre-vote'));
}

/** With these habits, the request does not tell the leader what a successful reply acknowledges. */
export const habitsWithMatchIndex: readonly Habit[] = [
  'merges-acks',
  'acks-commit-index',
  'acks-synced-index',
  'partial-success',
  'snapshots-from-followers',
];
