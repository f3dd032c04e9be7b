// The elections of one Raft group as its messages show them, for reports. Pre-votes are left out, since they change no node's state.

import type { Position, VoteReply } from '../events.ts';
import type { NodeViews } from '../node-views.ts';
import type { Knowledge } from '../rules/knowledge.ts';
import { grantedTerm } from '../rules/votes.ts';
import { is, type MessageStep, type Step } from '../steps.ts';

/** One node's attempt to lead one term. */
export interface Election {
  readonly term: number;
  readonly candidate: string;
  /** The time of the first message that shows it. */
  readonly time: number;
  /** The first vote request, with the candidate's last entry. A node that founds a cluster alone sends none. */
  request?: { readonly time: number; readonly last?: Position };
  /** The votes that other nodes granted, whether or not they arrived. */
  readonly votes: { readonly node: string; readonly time: number }[];
  /** The time of the candidate's first append. Absent if it never led. */
  wonAt?: number;
  /** The followers whose logs the winner overwrote, each with the entry that had been its last. */
  readonly overwrites: { readonly node: string; readonly time: number; readonly last: Position }[];
}

export class ElectionLog {
  readonly #knowledge: Knowledge;
  readonly #views: NodeViews;
  readonly #elections = new Map<string, Election>();

  constructor(knowledge: Knowledge, views: NodeViews) {
    this.#knowledge = knowledge;
    this.#views = views;
  }

  /** Must get each step after the knowledge and the views. `before` is the end of the node's log before the step. */
  learn(step: Step, before: Position | undefined): void {
    if (step.kind === 'start') return;
    const { kind, node, peer, time, number, message } = step;
    if (kind === 'send' && message.type === 'vote' && !message.isPreVote) {
      const { term, last } = message;
      this.#electionOf(node, term, time).request ??= { time, ...(last && { last }) };
    } else if (kind === 'send' && message.type === 'append') {
      if (this.#knowledge.reignOf(node, message.term)?.since === number)
        this.#electionOf(node, message.term, time).wonAt = time;
    } else if (kind === 'send' && message.type === 'append-reply') {
      const after = this.#views.of(node).last;
      if (before && after && before.term !== after.term && this.#knowledge.logs.conflict(before, after))
        this.#elections.get(keyOf(peer, message.term))?.overwrites.push({ node, time, last: before });
    } else if (is(step, kind, 'vote-reply')) this.#addVote(step);
  }

  /** In order of time. */
  all(): readonly Election[] {
    return [...this.#elections.values()].sort((a, b) => a.time - b.time || a.term - b.term);
  }

  /** If only callers write down their messages, a vote shows only where it arrives. */
  #addVote(step: MessageStep<VoteReply>): void {
    const { kind, node, peer, time } = step;
    const term = this.#votedTerm(step);
    if (term === undefined) return;
    const [voter, candidate] = kind === 'send' ? [node, peer] : [peer, node];
    const { votes } = this.#electionOf(candidate, term, time);
    if (!votes.some((vote) => vote.node === voter)) votes.push({ node: voter, time });
  }

  /** A reply without a request is taken at its word, unless the store's habits leave its meaning open. */
  #votedTerm(step: MessageStep<VoteReply>): number | undefined {
    const { dialect } = this.#knowledge;
    if (step.answer.requests.length > 0) return grantedTerm(step, dialect);
    const { granted, isPreVote, term } = step.message;
    const mayBePreVote = isPreVote || dialect.hasUnmarkedPreVotes || dialect.hasUnmarkedPreVoteReplies;
    return granted && !mayBePreVote && !dialect.grantsWithOldTerm ? term : undefined;
  }

  #electionOf(candidate: string, term: number, time: number): Election {
    const key = keyOf(candidate, term);
    const election = this.#elections.get(key) ?? { term, candidate, time, votes: [], overwrites: [] };
    this.#elections.set(key, election);
    return election;
  }
}

function keyOf(candidate: string, term: number): string {
  return `${term} ${candidate}`;
}
