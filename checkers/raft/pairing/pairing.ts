// Works out which requests each reply may answer.

import { type ByLink, byLink, RecentMap } from '../collections.ts';
import type { Dialect } from '../dialect/dialect.ts';
import { type AppendReply, type Family, familyOf, isRequest, type RaftMessage } from '../events.ts';
import { type Answer, type MessageStep, type Step, unknownAnswer } from '../steps.ts';
import { Exchanges, type ReplyStep } from './exchanges.ts';

/** A reply that arrives after this many later ones counts as unpaired. */
export const maxRepliesInFlight = 2_000;

export class Pairing {
  readonly #dialect: Dialect;
  /** By node and peer: the requests that the node has received, and those that it has sent. */
  readonly #received: ByLink<Record<Family, Exchanges>>;
  readonly #sent: ByLink<Record<Family, Exchanges>>;
  readonly #inFlight = new RecentMap<number, Answer>(maxRepliesInFlight);
  /** By node, the last term in which it has sent an append. */
  readonly #ledTerms = new Map<string, number>();
  /** Whether a received message names the step that sent it. */
  #isLinked = false;

  constructor(dialect: Dialect) {
    const create = () => ({ vote: new Exchanges('vote', dialect), log: new Exchanges('log', dialect) });
    this.#dialect = dialect;
    this.#received = byLink(create);
    this.#sent = byLink(create);
  }

  /** Must get each step in order. Sets the `answer` of a reply, and its term if it gives none. */
  pair(step: Step): void {
    if (step.kind === 'start') {
      this.#received.delete(step.node);
      this.#sent.delete(step.node);
      return;
    }
    this.#isLinked ||= step.sentAs !== undefined;
    if (step.message.type === 'append-reply' && step.message.term === 0)
      step.message = this.#withTerm(step, step.message);
    const { kind, node, peer, message, sentAs } = step;
    const received = this.#received.of(node).of(peer);
    if (message.type === 'other') {
      if (message.isUnrelated) return;
      received.vote.addUnread(step);
      received.log.addUnread(step);
    } else if (isRequest(message)) {
      (kind === 'receive' ? received[familyOf(message)] : this.#ofCaller(step))?.addRequest(step);
      if (kind === 'send' && message.type === 'append')
        this.#ledTerms.set(node, Math.max(message.term, this.#ledTerms.get(node) ?? 0));
    } else if (kind === 'send') {
      step.answer = received[familyOf(message)].answer(step as ReplyStep);
      if (this.#isLinked) this.#inFlight.set(step.number, step.answer);
    } else {
      const answer =
        sentAs === undefined ? this.#ofCaller(step)?.answer(step as ReplyStep) : this.#inFlight.get(sentAs);
      step.answer = answer ?? unknownAnswer;
    }
  }

  /** Some stores reply with a term only if it is later than the request's. A leader takes any other reply for one in its own term. */
  #withTerm(step: MessageStep, message: AppendReply): RaftMessage {
    if (this.#dialect.acknowledgesWithTerm) return message;
    const { kind, node, peer } = step;
    const term =
      kind === 'send' ? this.#received.of(node).of(peer).log.commonTerm(step) : this.#ledTerms.get(node);
    return term === undefined ? message : { ...message, term };
  }

  /** The network loses and duplicates messages, so a caller's own record pairs them only by their IDs. */
  #ofCaller({ node, peer, message }: MessageStep): Exchanges | undefined {
    const family = familyOf(message);
    const isPaired = !this.#isLinked && this.#dialect.pairsById[family] && message.id !== undefined;
    return isPaired ? this.#sent.of(node).of(peer)[family] : undefined;
  }
}
