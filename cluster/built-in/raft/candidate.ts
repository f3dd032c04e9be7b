// The candidate role, and how nodes respond to vote requests (§5.2, §5.4.1, thesis §9.6).

import type { Message, NodeId } from './messages.ts';
import type { NodeState } from './node-state.ts';
import { reachedByAll } from './replication/quorum.ts';
import type { LogEnd } from './rules.ts';

type Received<Kind extends Message['kind']> = Extract<Message, { kind: Kind }>;

export class Candidate {
  readonly #node: NodeState;
  /** Duplicate votes count once. Which voters matter is decided by `isWon`. */
  #votes = new Set<NodeId>();
  /** Whether this node has started an election since it was started. */
  #hasStartedElection = false;

  constructor(node: NodeState) {
    this.#node = node;
  }

  /** Thesis §9.6: asks whether this node would win an election. Only its own role changes. */
  startPreVote(): void {
    const node = this.#node;
    node.role = 'pre-candidate';
    this.#begin();
    const { lastIndex, lastTerm } = node.rules.claimedEnd(node.log, node.term);
    for (const peer of node.peers) {
      node.send(peer, { kind: 'pre-vote', term: node.term + 1, lastIndex, lastTerm }, 'none');
    }
  }

  /** §5.2: moves to the next term, votes for itself and requests votes. */
  startElection(isTransfer: boolean): void {
    const node = this.#node;
    node.term = node.rules.electionTerm(node.term, !this.#hasStartedElection && node.votedFor === node.id);
    node.votedFor = node.rules.voteOfCandidate(node.id);
    this.#hasStartedElection = true;
    node.role = 'candidate';
    node.count('electionsStarted');
    this.#begin();
    const { lastIndex, lastTerm } = node.rules.claimedEnd(node.log, node.term);
    const request = { kind: 'request-vote', term: node.term, lastIndex, lastTerm } as const;
    for (const peer of node.peers) node.send(peer, { ...request, ...(isTransfer && { transfer: true }) });
  }

  /** Whether the current pre-vote or election is won. */
  get isWon(): boolean {
    const { id, rules, membership, memberships, commit } = this.#node;
    const electing = rules.electingMembership(membership, memberships.asOf(commit));
    const votes = (voter: NodeId) => (this.#votes.has(voter) ? 1 : 0);
    return reachedByAll(rules.decidingSets(electing, id), votes, rules.isQuorum) === 1;
  }

  countPreVote(voter: NodeId, { requested, granted }: Received<'pre-voted'>): void {
    const { role, rules, term } = this.#node;
    const counts =
      role === 'pre-candidate'
        ? rules.mayCountPreVote(requested, term)
        : role === 'candidate' && rules.isVote('pre-voted');
    if (counts && granted) this.#votes.add(voter);
  }

  countVote(voter: NodeId, vote: Received<'vote'>): void {
    const { role, rules, term } = this.#node;
    if (role !== 'candidate' || !rules.isVote('vote') || !rules.mayCountVote(vote.term, term)) return;
    if (vote.granted) this.#votes.add(voter);
  }

  answerVoteRequest(candidate: NodeId, request: Received<'request-vote'>): void {
    const node = this.#node;
    const { rules, id, membership, term, votedFor } = node;
    const granted =
      rules.mayVote(id, membership) &&
      !rules.isStaleRequest(request.term, term) &&
      rules.mayGrantVote(votedFor, candidate, this.#isUpToDate(request));
    if (granted) {
      node.votedFor = candidate;
      if (rules.mustWaitAfterVote()) node.resetElectionTimer();
    }
    node.send(candidate, { kind: 'vote', term, granted });
  }

  answerPreVote(candidate: NodeId, request: Received<'pre-vote'>): void {
    const { rules, id, membership, term, sinceLeaderMs, settings } = this.#node;
    if (!rules.mustAnswerPreVote(request.term, term)) return;
    const granted =
      rules.mayConsiderCandidate(sinceLeaderMs, settings.electionMs, false) &&
      rules.mayVote(id, membership) &&
      rules.mayGrantPreVote(request.term, term, this.#isUpToDate(request));
    this.#node.send(candidate, { kind: 'pre-voted', term, requested: request.term, granted });
  }

  #isUpToDate(candidate: LogEnd): boolean {
    const { rules, log, commit } = this.#node;
    return rules.isLogUpToDate(candidate, rules.comparedEnd(log, commit));
  }

  #begin(): void {
    this.#node.leader = null;
    this.#node.resetElectionTimer();
    this.#votes = new Set([this.#node.id]);
  }
}
