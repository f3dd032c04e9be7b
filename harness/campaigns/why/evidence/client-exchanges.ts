// Finds the requests and replies of an operation among the clients' traffic. Clients take no simulated time, so an operation
// completes at the very moment at which its reply is read.

import { clientMachine, type Transfer } from '../inspection/journal.ts';
import { type ClientOperation, hasValue, mentionAt } from './client-operations.ts';
import type { Traffic } from './traffic.ts';

export interface Exchange {
  /** The client's sends. */
  readonly requests: readonly Transfer[];
  /** The client's receives. */
  readonly replies: readonly Transfer[];
  /** Other operations used the connection at the same time, or another connection fits equally well. */
  readonly isShared: boolean;
}

/** A client's transfers on one connection during an operation, from its first send on. */
type Conversation = readonly Transfer[];

export class ClientExchanges {
  readonly #traffic: Traffic;
  readonly #operations: readonly ClientOperation[];
  readonly #best = new Map<ClientOperation, readonly Conversation[]>();

  constructor(traffic: Traffic, operations: readonly ClientOperation[]) {
    this.#traffic = traffic;
    this.#operations = operations;
  }

  /** The other operations that were open at some time between `from` and `to`. */
  rivalsOf(operation: ClientOperation, to = operation.to): readonly ClientOperation[] {
    return this.#operations.filter(
      (other) => other !== operation && other.from < to && other.to > operation.from,
    );
  }

  of(operation: ClientOperation): Exchange {
    const [main = [], ...tied] = this.#bestOf(operation);
    const taken = new Set(this.rivalsOf(operation).map((rival) => this.#bestOf(rival)[0]?.[0]?.connection));
    const isMentioned = this.#isRequestOf(operation);
    // A pool may hand the connection to other operations before this one's request, and after its reply.
    const turn = hasValue(operation) ? lastTurn(main) : [];
    const isExclusive =
      turn.length > 1 && turn.every((each, i) => (i === 0 ? isMentioned(each) : each.time === operation.to));
    const isTaken = taken.has(main[0]?.connection);
    const isShared = tied.length > 0 || (isTaken && !isExclusive);
    // A client may follow a redirect or retry on another connection.
    const others = this.#conversations(operation).filter(
      (each) =>
        hasValue(operation) &&
        each[0] !== main[0] &&
        !taken.has(each[0]?.connection) &&
        each.some(isMentioned),
    );
    const rivals = this.rivalsOf(operation);
    const isAnonymous = ({ kind, bytes }: Transfer): boolean =>
      kind === 'send' && !rivals.some((rival) => mentionAt(rival, bytes) >= 0);
    const request = main.find(isMentioned) ?? main.find(isAnonymous);
    const own = isShared
      ? main.filter((each) => each === request || (each.kind === 'receive' && each.time === operation.to))
      : isTaken
        ? turn
        : main;
    const all = [...own, ...others.flat()];
    return {
      requests: all.filter(({ kind }) => kind === 'send'),
      replies: all.filter(({ kind }) => kind === 'receive'),
      isShared,
    };
  }

  /** A read's key is also in the requests of writes. */
  #isRequestOf(operation: ClientOperation): (transfer: Transfer) => boolean {
    const writes = hasValue(operation) ? [] : this.rivalsOf(operation).filter(hasValue);
    return ({ kind, bytes }) =>
      kind === 'send' &&
      mentionAt(operation, bytes) >= 0 &&
      !writes.some((write) => mentionAt(write, bytes) >= 0);
  }

  #bestOf(operation: ClientOperation): readonly Conversation[] {
    let best = this.#best.get(operation);
    if (best === undefined) {
      const isRequest = this.#isRequestOf(operation);
      const scored = this.#conversations(operation).map((each) => ({
        each,
        score: scoreOf(each, operation, each.some(isRequest)),
      }));
      const top = Math.max(minScore, ...scored.map(({ score }) => score));
      best = scored.filter(({ score }) => score === top).map(({ each }) => each);
      this.#best.set(operation, best);
    }
    return best;
  }

  #conversations({ from, to }: ClientOperation): readonly Conversation[] {
    const transfers = this.#traffic
      .between(from, to)
      .filter((event): event is Transfer => event.kind === 'send' || event.kind === 'receive')
      // A send at the moment of the completion is the next operation's.
      .filter(({ node, kind, time }) => node === clientMachine && (kind === 'receive' || time < to));
    return [...Map.groupBy(transfers, ({ connection }) => connection).values()].flatMap((all) => {
      const first = all.findIndex(({ kind }) => kind === 'send');
      return first === -1 ? [] : [all.slice(first)];
    });
  }
}

/** The last request and what followed it. Empty if an earlier request may still have been unanswered. */
function lastTurn(conversation: Conversation): Conversation {
  const isPipelined = conversation.some(
    ({ kind }, i) => kind === 'send' && conversation[i - 1]?.kind === 'send',
  );
  return isPipelined ? [] : conversation.slice(conversation.findLastIndex(({ kind }) => kind === 'send'));
}

/** Each weight exceeds the sum of the smaller ones. */
const weights = { endsWithIt: 8, mentionsIt: 4, startsWithIt: 2, isAtItsNode: 1 };
const minScore = weights.startsWithIt + weights.isAtItsNode;

function scoreOf(conversation: Conversation, operation: ClientOperation, mentionsIt: boolean): number {
  const [first, last] = [conversation[0], conversation.at(-1)];
  const isUnanswered = operation.outcome === 'info' && last?.kind === 'send';
  const facts: Record<keyof typeof weights, boolean> = {
    endsWithIt: last?.kind === 'receive' && last.time === operation.to,
    mentionsIt,
    startsWithIt: first?.time === operation.from,
    isAtItsNode: first?.peer === operation.node,
  };
  // An operation that timed out did not get its reply on a connection that was served all along.
  if (operation.outcome === 'info' && !facts.endsWithIt && !isUnanswered) return 0;
  return Object.entries(weights).reduce(
    (sum, [name, weight]) => sum + (facts[name as keyof typeof weights] ? weight : 0),
    0,
  );
}
