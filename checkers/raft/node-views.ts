// Each node's state as its own messages show it, for pictures and for recognizing situations. No rule relies on it: it is a best guess.

import {
  type Append,
  type AppendReply,
  committedIndex,
  endOf,
  type Position,
  type Snapshot,
} from './events.ts';
import type { Knowledge } from './rules/knowledge.ts';
import { isPreVote, voteRequests } from './rules/votes.ts';
import { is, type MessageStep, type Step } from './steps.ts';

export interface NodeView {
  readonly term: number;
  readonly role: 'follower' | 'candidate' | 'leader';
  /** In `term`. */
  readonly votedFor: readonly string[];
  readonly last?: Position | undefined;
  readonly commit?: number | undefined;
}

export const unknownNode: NodeView = { term: 0, role: 'follower', votedFor: [] };

export class NodeViews {
  /** The nodes of the group. Starts and unread messages reach every group, so they do not count. */
  readonly members = new Set<string>();
  readonly #knowledge: Knowledge;
  readonly #views = new Map<string, NodeView>();
  /** The nodes that have shown nothing since they started. */
  readonly #restarted = new Set<string>();

  constructor(knowledge: Knowledge) {
    this.#knowledge = knowledge;
  }

  of(node: string): NodeView {
    return this.#views.get(node) ?? unknownNode;
  }

  /** A message of an earlier term is taken for a late one, unless it follows a restart or `isCurrent` is set. */
  learn(step: Step, isCurrent = false): void {
    if (is(step, 'receive', 'vote-reply') && !this.#knowledge.dialect.showsSentVotes)
      this.learn({ ...step, kind: 'send', node: step.peer, peer: step.node }, isCurrent);
    if (step.kind === 'receive') return;
    if (step.kind === 'send' && step.message.type !== 'other') this.members.add(step.node).add(step.peer);
    const before = this.of(step.node);
    const after = this.#after(step, before);
    if (after === before || (after.term < before.term && !isCurrent && !this.#restarted.has(step.node)))
      return;
    this.#views.set(step.node, after);
    if (step.kind === 'start') this.#restarted.add(step.node);
    else this.#restarted.delete(step.node);
  }

  #after(step: Step, view: NodeView): NodeView {
    if (step.kind === 'start') return { ...view, role: 'follower', commit: undefined };
    if (is(step, 'send', 'vote')) {
      const { term, last = view.last } = step.message;
      const ownTerm = this.#knowledge.dialect.preVotesForNextTerm ? term - 1 : Math.min(term, view.term);
      if (isPreVote(step)) return withLast(inTerm(view, ownTerm), last);
      const hasWon = view.role === 'leader' && view.term === term;
      return hasWon
        ? view
        : withVote({ ...withLast(inTerm(view, term), last), role: 'candidate' }, step.node);
    }
    if (is(step, 'send', 'vote-reply')) {
      const { granted, term = voteRequests(step)[0]?.message.term ?? view.term } = step.message;
      if (isPreVote(step)) return inTerm(view, Math.min(term, view.term));
      return granted ? withVote(inTerm(view, term), step.peer) : inTerm(view, term || view.term);
    }
    if (is(step, 'send', 'append', 'heartbeat', 'snapshot')) {
      const { term } = step.message;
      const reign = this.#knowledge.reignOf(step.node, term);
      if (reign === undefined) return view;
      // Any other message may give less than the leader has committed.
      const isWhole = step.message.type === 'append' && Boolean(endOf(step.message)?.term);
      const commit = Math.max(isWhole ? -1 : (view.commit ?? -1), committedIndex(step.message) ?? -1);
      return {
        term,
        role: 'leader',
        votedFor: inTerm(view, term).votedFor,
        last: this.#longer(reign.last ?? view.last, endOf(step.message)),
        commit,
      };
    }
    return is(step, 'send', 'append-reply')
      ? this.#afterReply(step, inTerm(view, step.message.term || view.term))
      : view;
  }

  #afterReply(step: MessageStep<AppendReply>, view: NodeView): NodeView {
    const request = acceptedRequest(step);
    const { acknowledged } = step.answer;
    const reign = this.#knowledge.reignOf(step.peer, step.message.term);
    const end = acknowledged ? this.#knowledge.entryOf(reign, acknowledged.index) : request && endOf(request);
    if (!end?.term) return view;
    const commit = Math.max(
      view.commit ?? -1,
      Math.min((request && committedIndex(request)) ?? -1, end.index),
    );
    const last = this.#longer(view.last, end) ?? end;
    return {
      term: view.term,
      role: 'follower',
      votedFor: view.votedFor,
      last,
      commit: Math.min(commit, last.index),
    };
  }

  /** The end of a log that ended with `last`, and is now known to have `entry`. */
  #longer(last: Position | undefined, entry: Position | undefined): Position | undefined {
    if (last === undefined || !entry?.term) return last ?? entry;
    return last.index > entry.index && !this.#knowledge.logs.conflict(last, entry) ? last : entry;
  }
}

/** The request that an acknowledgment most likely answers. */
export function acceptedRequest({
  message,
  answer,
}: MessageStep<AppendReply>): Append | Snapshot | undefined {
  for (const { message: request } of message.success ? answer.requests : [])
    if ((request.type === 'append' || request.type === 'snapshot') && request.term >= message.term)
      return request;
  return undefined;
}

/** A node has not committed more than it has. */
export function withLast(view: NodeView, last: Position | undefined): NodeView {
  return { ...view, last, commit: view.commit && Math.min(view.commit, last?.index ?? Infinity) };
}

function inTerm(view: NodeView, term: number): NodeView {
  return term === view.term ? view : { ...view, term, role: 'follower', votedFor: [] };
}

function withVote(view: NodeView, candidate: string): NodeView {
  return view.votedFor.includes(candidate) ? view : { ...view, votedFor: [...view.votedFor, candidate] };
}
