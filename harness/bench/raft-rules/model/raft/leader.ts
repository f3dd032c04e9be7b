// The leader's side of replication (§5.3, §5.4.2, §7).

import { logStart } from './log.ts';
import { isMajority, isMember, type Members, votersOf } from './members.ts';
import type { FollowerReply } from './messages.ts';
import type { Progress, RaftNode } from './node.ts';

export function becomeLeader(node: RaftNode): void {
  const { world } = node;
  if (node.log.length > node.commit && world.triggers('leader-drops-tail'))
    node.log = node.log.truncatedTo(node.commit);
  node.role = 'leader';
  node.sync();
  node.disk.ledTerm = node.term;
  world.oracle.checkElection(node);
  const peers = world.names.filter((name) => name !== node.name);
  node.followers = peers.map((peer) => ({ peer, next: node.log.length + 1, match: 0 }));
  const logged = node.log.entries.findLast(({ members }) => members !== undefined)?.members;
  // A store that applies its changes may have only one in progress.
  const restates = node.has('restates-members') && !node.has('changes-when-applied');
  if (restates || (node.has('founding-entry') && node.log.length === 0))
    propose(node, 'members', logged ?? world.firstMembers);
  else if (node.has('no-initial-entry')) sendHeartbeats(node);
  else propose(node, 'no-op');
}

export function propose(node: RaftNode, command: string, members?: Members): void {
  const hasOpenEntry = node.log.length > node.commit && node.log.last.term === node.term;
  if (hasOpenEntry && node.world.triggers('reuses-index'))
    node.log = node.log.truncatedTo(node.log.length - 1);
  const index = node.log.length + 1;
  node.log = node.log.mergedWith([
    { index, term: node.term, command, members, previous: node.log.entries.at(-1) },
  ]);
  // A leader that continued its term without an entry that it had sent would use the index again.
  if (!node.has('sends-before-sync') || node.has('leads-after-restart')) node.sync();
  for (const follower of node.followers) if (follower.next >= index) replicate(node, follower);
}

export function sendHeartbeats(node: RaftNode): void {
  const { term, commit } = node;
  const isSeparate = node.has('bare-heartbeats') || node.has('zero-heartbeats');
  for (const follower of node.followers) {
    const { peer, match } = follower;
    if (!isMember(node.members, peer)) continue;
    if (node.has('bare-heartbeats'))
      node.send(peer, { type: 'heartbeat', term, commit: Math.min(commit, match) });
    else if (isSeparate) node.send(peer, { type: 'append', term, prev: logStart, entries: [], commit: 0 });
    if (!isSeparate || match < node.log.length) replicate(node, follower);
  }
}

function replicate(node: RaftNode, follower: Progress): void {
  if (node.role !== 'leader' || !isMember(node.members, follower.peer)) return;
  const { log, term, commit } = node;
  const prev = log.positionAt(Math.min(follower.next - 1, log.length));
  if (prev.index < log.snapshotIndex) {
    const donor = node.followers.find((other) => other !== follower && other.match >= log.snapshotIndex);
    if (donor !== undefined && node.sometimes('snapshots-from-followers', 0.7))
      node.send(donor.peer, { type: 'delegation', term, target: follower.peer });
    else sendSnapshot(node, follower.peer, node.name);
    return;
  }
  const entries = log.entries.slice(prev.index, prev.index + node.world.maxBatchSize);
  node.send(follower.peer, { type: 'append', term, prev, entries, commit });
  if (node.has('pipelining') && follower.match > 0) follower.next = prev.index + entries.length + 1;
}

export function sendSnapshot(node: RaftNode, to: string, leader: string): void {
  const { log, term } = node;
  if (log.snapshotIndex === 0) return;
  node.sync();
  const last = log.positionAt(log.snapshotIndex);
  const contents = log.entries.slice(0, last.index);
  const chunks = node.has('chunked-snapshots') ? (['first', 'last'] as const) : (['only'] as const);
  for (const chunk of chunks) node.send(to, { type: 'snapshot', term, leader, last, contents, chunk });
}

export function handleFollowerReply(node: RaftNode, from: string, reply: FollowerReply): void {
  if (reply.term > node.term) node.enterTerm(reply.term);
  const follower = node.followers.find(({ peer }) => peer === from);
  if (node.role !== 'leader' || reply.request.term !== node.term || follower === undefined) return;
  const previousNext = follower.next;
  if (reply.success) {
    const matchIndex = Math.min(reply.matchIndex ?? 0, node.log.length);
    follower.match = Math.max(follower.match, matchIndex);
    follower.next = Math.max(follower.next, matchIndex + 1);
    advanceCommit(node);
  } else follower.next = reply.conflictIndex ?? follower.next;
  if (follower.next !== previousNext && follower.next <= node.log.length) replicate(node, follower);
}

export function advanceCommit(node: RaftNode): void {
  const { world, log, members } = node;
  const matches = new Map(node.followers.map(({ peer, match }) => [peer, match])).set(
    node.name,
    node.syncedIndex,
  );
  const descending = [...matches.values()].sort((a, b) => b - a);
  const index =
    descending.find((each) => isMajority(members, (voter) => (matches.get(voter) ?? 0) >= each)) ?? 0;
  if (index > node.commit && (log.termAt(index) === node.term || world.triggers('commits-old-term')))
    node.commitTo(index);
  if (log.length > node.commit && log.last.term === node.term && world.triggers('commits-alone'))
    node.commitTo(log.length);
  const [, onTwo = 0] = descending;
  if (onTwo > node.commit && log.termAt(onTwo) === node.term && world.triggers('two-copies-commit'))
    node.commitTo(onTwo);
  finishChange(node);
}

function finishChange(node: RaftNode): void {
  const { log, commit, members } = node;
  if (log.entries.slice(commit).some((entry) => entry.members !== undefined)) return;
  if (!votersOf(members).includes(node.name)) {
    sendHeartbeats(node);
    node.role = 'follower';
  } else if (members.oldVoters !== undefined && !node.has('leaves-joint-later')) leaveJointConsensus(node);
}

export function leaveJointConsensus(node: RaftNode): void {
  const { voters, learners } = node.members;
  propose(node, 'leave', { voters, learners });
}
