// What the messages that were not understood may have done, and when that doubt ends.

import { byLink, DefaultMap } from '../collections.ts';
import { endOf, isUnread } from '../events.ts';
import { type MessageStep, maxOvertaking } from '../steps.ts';

/** Unread messages from one node to another that may have held entries. */
export interface Gap {
  readonly sender: string;
  /** The step that sent the last of them. */
  at: number;
  /** No entry in them had a higher index. Infinity until the sender's later appends have shown how far its log goes. */
  maxIndex: number;
  laterAppends: number;
}

/** The steps at which a node last exchanged unread messages with one peer, or -1. */
interface LastUnread {
  send: number;
  receive: number;
  /** It received one that may have held entries. */
  withEntries: number;
  /** How many of the peer's commit indexes it has received since. */
  laterCommits: number;
}

/** After this many appends on a link, their positions and commit index have caught up with whatever an unread one held. */
export const settlingAppends = 8;

/** Looking no further back keeps time linear, and can only widen a doubt. */
const maxTermsBack = 64;

export class UnreadMessages {
  /** By sender and receiver. */
  readonly #gaps = new DefaultMap<string, Map<string, Gap>>(() => new Map());
  readonly #last = byLink<LastUnread>(() => ({ send: -1, receive: -1, withEntries: -1, laterCommits: 0 }));
  /** By node, its last messages. */
  readonly #recent = new DefaultMap<string, MessageStep[]>(() => []);
  /** By node and term: the last step at which it certainly had not gone beyond that term. */
  readonly #stillIn = new DefaultMap<string, Map<number, number>>(() => new Map());

  /** `maxIndex` is the highest index that any append has shown. */
  learn(step: MessageStep, maxIndex: number): void {
    const { kind, node, peer, message, number } = step;
    if (isUnread(message)) {
      const last = this.#last.of(node).of(peer);
      last[kind] = number;
      if (kind === 'receive') last.laterCommits = 0;
      if (message.mayHoldEntries && kind === 'receive') last.withEntries = number;
      if (message.mayHoldEntries && kind === 'send') this.#open(step);
    } else if (kind === 'receive' && message.type === 'append' && message.prev?.term) {
      this.#last.of(node).of(peer).laterCommits++;
    } else if (kind === 'send' && message.type !== 'other') {
      this.#noteTerm(step);
      const gap = this.gap(node, peer);
      if (
        gap?.maxIndex === Infinity &&
        message.type === 'append' &&
        endOf(message)?.term &&
        ++gap.laterAppends >= settlingAppends
      )
        gap.maxIndex = maxIndex;
    }
  }

  #open({ node, peer, number }: MessageStep): void {
    const gap = this.gap(node, peer);
    if (gap?.maxIndex === Infinity) Object.assign(gap, { at: number, laterAppends: 0 });
    else this.#gaps.of(node).set(peer, { sender: node, at: number, maxIndex: Infinity, laterAppends: 0 });
  }

  #noteTerm(step: MessageStep): void {
    const { term } = step.message;
    if (!term || 'isPreVote' in step.message) return;
    const recent = this.#recent.of(step.node);
    recent.push(step);
    const overtaking = recent.length > maxOvertaking ? recent.shift() : undefined;
    // Only an acceptance is sure to have its sender's own term.
    const isOwn = step.message.type === 'append-reply' && step.message.success;
    const madeAfter = Math.max(overtaking?.number ?? -1, isOwn ? step.answer.madeAfter : -1);
    this.#stillIn.of(step.node).set(term, Math.max(madeAfter, this.stillIn(step.node, term)));
  }

  stillIn(node: string, term: number): number {
    return this.#stillIn.of(node).get(term) ?? -1;
  }

  /** The node cannot have sent anything in this term up to that step. */
  enteredAfter(node: string, term: number): number {
    let step = -1;
    for (let earlier = term - maxTermsBack; earlier < term; earlier++)
      step = Math.max(step, this.stillIn(node, earlier));
    return step;
  }

  gap(sender: string, receiver: string): Gap | undefined {
    return this.#gaps.get(sender)?.get(receiver);
  }

  /** The step at which the node last sent an unread message that may have held entries, or -1. */
  lastGapFrom(sender: string): number {
    return Math.max(-1, ...[...this.#gaps.of(sender).values()].map(({ at }) => at));
  }

  *gapsTo(receiver: string): Generator<Gap> {
    for (const gaps of this.#gaps.values()) {
      const gap = gaps.get(receiver);
      if (gap !== undefined) yield gap;
    }
  }

  /** By peer. */
  lastOf(node: string): DefaultMap<string, Readonly<LastUnread>> {
    return this.#last.of(node);
  }
}
