// What a node does when it starts, when its clock ticks, and when it handles a message.

import { campaign, handleVoteReply, handleVoteRequest, requestVotes } from './elections.ts';
import { handleLeaderRequest } from './follower.ts';
import { usesPreVotes } from './habits.ts';
import { advanceCommit, becomeLeader, handleFollowerReply, sendHeartbeats, sendSnapshot } from './leader.ts';
import { votersOf } from './members.ts';
import type { Packet } from './messages.ts';
import { type Disk, RaftNode, type World } from './node.ts';

const heartbeatTicks = 5;

export function boot(name: string, world: World, disk: Disk): RaftNode {
  applyStorageBugs(world, disk);
  const node = new RaftNode(name, world, disk);
  if (node.has('leads-after-restart') && disk.ledTerm === disk.term) becomeLeader(node);
  return node;
}

/** State that was never saved looks the same as state that a restart loses. */
function applyStorageBugs(world: World, disk: Disk): void {
  const { term, vote, log, ledTerm } = disk;
  if (term > 0 && world.triggers('term-not-saved')) disk.term = 0;
  if (term === ledTerm && world.triggers('leader-term-not-saved')) disk.term = term - 1;
  if (vote !== undefined && world.triggers('vote-not-saved')) disk.vote = undefined;
  if (log.length === log.snapshotIndex) return;
  if (world.triggers('entries-not-saved')) disk.log = log.truncatedTo(0);
  if (world.triggers('tail-lost')) disk.log = log.truncatedTo(log.length - 2);
}

export function tick(node: RaftNode): void {
  const { now, random, habits } = node.world;
  if (random.next() < 0.3) syncInBackground(node);
  if (node.role === 'leader') {
    node.resetElectionTimer();
    if (now % heartbeatTicks === 0) sendHeartbeats(node);
  } else if (now >= node.electionAt && votersOf(node.members).includes(node.name))
    campaign(node, usesPreVotes(habits) ? 'pre-candidate' : 'candidate');
  else if (node.role !== 'follower' && node.sometimes('retransmits-vote-requests', 0.25)) requestVotes(node);
}

function syncInBackground(node: RaftNode): void {
  node.sync();
  if (node.role === 'leader') advanceCommit(node);
  if (node.pendingAck === undefined) return;
  const { to, message, call } = node.pendingAck;
  node.pendingAck = undefined;
  node.reply(to, message, call);
}

export function handle(node: RaftNode, packet: Packet): void {
  const { from, message } = packet;
  const isRequest = !('request' in message);
  if (isRequest && node.sometimes('leaves-requests-unanswered', message.term < node.term ? 0.8 : 0.05))
    return;
  switch (message.type) {
    case 'vote':
      handleVoteRequest(node, packet, message);
      break;
    case 'vote-reply':
      handleVoteReply(node, from, message);
      break;
    case 'append':
    case 'heartbeat':
    case 'snapshot':
      handleLeaderRequest(node, packet, message);
      break;
    case 'follower-reply':
      handleFollowerReply(node, from, message);
      break;
    case 'delegation':
      if (message.term === node.term) sendSnapshot(node, message.target, from);
  }
}
