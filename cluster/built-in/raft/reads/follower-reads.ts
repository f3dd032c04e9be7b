// Reads at a follower (thesis §6.4): it requests the leader's commit index and answers once it has applied that much.
// Reads that arrive during a request share the next one.

import type { Index, Message, Ticket } from '../messages.ts';
import type { NodeState } from '../node-state.ts';

interface SentRequest {
  readonly id: number;
  readonly at: number;
  readonly tickets: Ticket[];
}

interface Indexed {
  readonly tickets: readonly Ticket[];
  readonly index: Index;
}

export class FollowerReads {
  readonly #node: NodeState;
  /** Starts at a random number, so that a late answer from before a crash matches no request. */
  #lastId: number | undefined;
  #waiting: Ticket[] = [];
  #sentRequest: SentRequest | undefined;
  #indexed: Indexed[] = [];

  constructor(node: NodeState) {
    this.#node = node;
  }

  add(ticket: Ticket): void {
    const node = this.#node;
    if (node.leader === null) {
      node.answer({ kind: 'rejected', ticket, leader: null, why: 'no-leader' });
    } else if (this.#waiting.length >= node.settings.limits.pendingReads) {
      node.answer({ kind: 'rejected', ticket, leader: node.leader, why: 'overloaded' });
    } else if (this.#sentRequest !== undefined && node.rules.mayJoinRequest()) {
      this.#sentRequest.tickets.push(ticket);
    } else {
      this.#waiting.push(ticket);
      if (this.#sentRequest === undefined) this.#sendRequest();
    }
  }

  /** The leader is alive: if it has not answered by now, the request or its answer was lost. */
  onLeaderMessage(): void {
    const { now, settings, rules } = this.#node;
    if (this.#sentRequest === undefined || now - this.#sentRequest.at < 2 * settings.heartbeatMs) return;
    if (!rules.mustAskAgain()) return;
    this.#waiting.unshift(...this.#sentRequest.tickets);
    this.#sendRequest();
  }

  /** Ignores answers to older requests and from leaders of older terms (§5.1). */
  take({ term, id, index }: Extract<Message, { kind: 'read-at' }>): void {
    const { rules, term: ownTerm, commit } = this.#node;
    if (this.#sentRequest === undefined) return;
    if (!rules.isReadIndexFor({ term, id }, { term: ownTerm, id: this.#sentRequest.id })) return;
    this.#indexed.push({ tickets: this.#sentRequest.tickets, index: rules.indexToRead(index, commit) });
    this.#sentRequest = undefined;
    if (this.#waiting.length > 0) this.#sendRequest();
  }

  answerApplied(): void {
    if (this.#indexed.length === 0) return;
    const mayServe = ({ index }: Indexed) => this.#node.rules.mayServeRead(index, this.#node.applied);
    for (const { tickets, index } of this.#indexed.filter(mayServe)) {
      this.#node.answer(...tickets.map((ticket) => ({ kind: 'readable', ticket, index }) as const));
    }
    this.#indexed = this.#indexed.filter((read) => !mayServe(read));
  }

  /** The leader of the request has been replaced. Reads have no effect, so the refusal is definite. */
  rejectAll(): void {
    const { leader } = this.#node;
    const tickets = [
      ...this.#indexed.flatMap((read) => read.tickets),
      ...(this.#sentRequest?.tickets ?? []),
      ...this.#waiting,
    ];
    const why = leader === null ? 'no-leader' : 'not-leader';
    this.#node.answer(...tickets.map((ticket) => ({ kind: 'rejected', ticket, leader, why }) as const));
    this.#waiting = [];
    this.#sentRequest = undefined;
    this.#indexed = [];
  }

  #sendRequest(): void {
    const node = this.#node;
    if (node.leader === null) return;
    this.#lastId = (this.#lastId ?? Math.floor(node.settings.random() * 2 ** 48)) + 1;
    this.#sentRequest = { id: this.#lastId, at: node.now, tickets: this.#waiting };
    this.#waiting = [];
    node.send(node.leader, { kind: 'ask-read', term: node.term, id: this.#lastId }, 'none');
  }
}
