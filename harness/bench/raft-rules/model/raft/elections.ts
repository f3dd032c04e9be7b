// Candidates and voters (§5.2, §5.4.1), with optional pre-votes.

import { becomeLeader } from './leader.ts';
import type { Position } from './log.ts';
import { isMajority, votersOf } from './members.ts';
import type { Packet, VoteReply, VoteRequest } from './messages.ts';
import { minElectionTicks, type RaftNode } from './node.ts';

export function campaign(node: RaftNode, role: 'pre-candidate' | 'candidate'): void {
  // Voters must not be shown entries that a restart could lose.
  node.sync();
  if (role === 'candidate') {
    node.enterTerm(node.term + 1);
    node.vote = node.name;
    if (!node.has('sends-unstored-term')) node.syncTerm();
  }
  node.role = role;
  node.votes = new Set([node.name]);
  node.resetElectionTimer();
  requestVotes(node);
  countVotes(node);
}

export function requestVotes(node: RaftNode): void {
  const isPreVote = node.role === 'pre-candidate';
  const term = isPreVote && !node.has('pre-votes-in-current-term') ? node.term + 1 : node.term;
  const asksEveryone =
    node.has('asks-everyone') &&
    node.log.entries.slice(0, node.commit).some(({ command }) => command === 'change');
  const votersOnly = node.has('declares-voters') && !node.has('asks-everyone');
  for (const voter of asksEveryone ? node.world.names : votersOf(node.members))
    if (!node.votes.has(voter))
      node.send(voter, { type: 'vote', term, last: node.log.last, isPreVote, votersOnly });
}

export function handleVoteRequest(node: RaftNode, { from, call }: Packet, request: VoteRequest): void {
  const oldTerm = node.term;
  const granted =
    isListening(node) && (request.isPreVote ? wouldVote(node, request) : castVote(node, from, request));
  const echoesTerm =
    node.has('pre-vote-replies-echo-term') || (granted && !node.has('pre-vote-replies-with-own-term'));
  const ownTerm = node.has('vote-replies-with-old-term') ? oldTerm : node.term;
  const term = request.isPreVote && echoesTerm ? request.term : ownTerm;
  node.reply(from, { type: 'vote-reply', term, request, granted, last: node.log.last }, call);
}

function isListening(node: RaftNode): boolean {
  const hasLeader = node.role === 'leader' || node.world.now - node.heardLeaderAt < minElectionTicks;
  return !(hasLeader && node.has('sticks-to-leader')) && !node.sometimes('refuses-while-busy', 0.05);
}

/** The term that the request's sender wants to lead. */
function soughtTerm(node: RaftNode, { term, isPreVote }: VoteRequest): number {
  return isPreVote && node.has('pre-votes-in-current-term') ? term + 1 : term;
}

function wouldVote(node: RaftNode, request: VoteRequest): boolean {
  return soughtTerm(node, request) > node.term && acceptsLog(node, request.last);
}

function castVote(node: RaftNode, candidate: string, { term, last }: VoteRequest): boolean {
  if (term < node.term) return false;
  if (node.has('checks-log-before-term') && !acceptsLog(node, last)) return false;
  if (term > node.term) node.enterTerm(term);
  if (node.vote === candidate && node.has('repeats-vote-unchecked')) return true;
  if ((node.vote ?? candidate) !== candidate || !acceptsLog(node, last)) return false;
  node.vote = candidate;
  node.sync();
  node.resetElectionTimer();
  return true;
}

function acceptsLog(node: RaftNode, last: Position): boolean {
  const own = node.log.last;
  const isLongEnough = last.index >= own.index;
  const isUpToDate = last.term === own.term ? isLongEnough : last.term > own.term;
  return isUpToDate || (isLongEnough && node.world.triggers('votes-by-length'));
}

export function handleVoteReply(node: RaftNode, voter: string, reply: VoteReply): void {
  const mayBeEcho = reply.request.isPreVote && (reply.granted || node.has('pre-vote-replies-echo-term'));
  if (reply.term > node.term && !mayBeEcho) node.enterTerm(reply.term);
  if (node.votes.has(voter) || !countsAsVote(node, reply)) return;
  node.votes.add(voter);
  countVotes(node);
}

function countVotes(node: RaftNode): void {
  const { members, votes } = node;
  if (!isMajority(members, (voter) => votes.has(voter)) && !settlesForMinority(node)) return;
  if (node.role === 'pre-candidate') campaign(node, 'candidate');
  else becomeLeader(node);
}

function settlesForMinority({ role, votes, world }: RaftNode): boolean {
  if (role !== 'candidate' || votes.size > 2) return false;
  return world.triggers(votes.size === 1 ? 'own-vote-elects' : 'two-votes-elect');
}

function countsAsVote(node: RaftNode, { request, granted }: VoteReply): boolean {
  const term = soughtTerm(node, request);
  if (node.role === 'pre-candidate') return granted && request.isPreVote && term === node.term + 1;
  if (node.role !== 'candidate') return false;
  if (request.isPreVote) return granted && term === node.term && node.world.triggers('pre-vote-counted');
  if (term !== node.term) return granted && node.world.triggers('stale-vote-counted');
  return granted || node.world.triggers('refusal-counted');
}
