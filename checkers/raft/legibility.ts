// How much of a group's traffic was understood, and which kinds of messages were not.

import { DefaultMap } from './collections.ts';
import { type Append, hasEntries, isUnread } from './events.ts';
import { isPartlyRead } from './reading/unread.ts';
import type { Knowledge } from './rules/knowledge.ts';
import type { MessageStep } from './steps.ts';

/** Without any one of these, most rules have nothing to decide. */
export type EssentialKind = 'append' | 'vote request' | 'vote' | 'acknowledgment';

export type UnreadKind = {
  readonly kind: EssentialKind;
  /** The outline of an unread message that may be of that kind. */
  readonly example?: string;
};

export class Legibility {
  /** Of the messages that were sent. */
  understood = 0;
  unread = 0;
  replies = 0;
  pairedReplies = 0;
  readonly #knowledge: Knowledge;
  #showsEntries = false;
  #showsCandidates = false;
  /** Undefined if it was an append. */
  #firstMessage: MessageStep | undefined;
  #leader: string | undefined;
  #beginsWithLog = false;
  /** By node, until there is a leader: the outlines of the last unread messages that it sent and received. */
  readonly #lastOutlines = new DefaultMap<string, { send?: string; receive?: string }>(() => ({}));
  readonly #examples = new Map<EssentialKind, { readonly outline: string; readonly score: number }>();

  constructor(knowledge: Knowledge) {
    this.#knowledge = knowledge;
  }

  learn(step: MessageStep): void {
    const { kind, node, message } = step;
    if (isUnread(message) && message.outline !== undefined && step.sentAs === undefined)
      this.#addExample(kind === 'send' ? step.peer : node, message.outline, message.mayHoldEntries === true);
    if (isUnread(message) && message.outline !== undefined && this.#leader === undefined)
      this.#lastOutlines.of(node)[kind] = message.outline;
    if (kind !== 'send') return;
    if (isUnread(message) || isPartlyRead(message)) this.unread++;
    else if (message.type !== 'other') this.understood++;
    if (message.type === 'vote-reply' || message.type === 'append-reply') {
      this.replies++;
      if (step.answer.requests.length > 0) this.pairedReplies++;
    }
    this.#showsEntries ||= hasEntries(message);
    this.#showsCandidates ||= message.type === 'vote' && !message.isPreVote;
    if (message.type === 'append') {
      if (this.#leader === undefined) this.#addFirstAppend(node, message);
      this.#leader = node;
    } else if (this.#leader === undefined) this.#firstMessage ??= step;
  }

  /** The first leader has just asked for votes, and received one. */
  #addFirstAppend(leader: string, { prev, commit = 0 }: Append): void {
    this.#beginsWithLog = (prev?.index ?? 0) > 0 || commit > 0;
    const { send, receive } = this.#lastOutlines.of(leader);
    if (send !== undefined) this.#examples.set('vote request', { outline: send, score: Infinity });
    if (receive !== undefined) this.#examples.set('vote', { outline: receive, score: Infinity });
  }

  /** Keeps the outline that has the most traits of each kind. */
  #addExample(receiver: string, outline: string, mayHoldEntries: boolean): void {
    const hasTerm = /term/i.test(outline);
    const isAnswer = outline.includes(':false');
    const traits = {
      append: [hasTerm, mayHoldEntries, /append|entr/i.test(outline)],
      acknowledgment: [hasTerm, isAnswer, receiver === this.#leader, /append|ack|match/i.test(outline)],
    };
    for (const kind of ['append', 'acknowledgment'] as const) {
      const score = traits[kind].filter(Boolean).length;
      if (score > (this.#examples.get(kind)?.score ?? -1)) this.#examples.set(kind, { outline, score });
    }
  }

  /** Whether the leader spoke first, in a message with room for a term and the end of its log. */
  #mayHaveCampaigned(): boolean {
    const { node, message } = this.#firstMessage ?? {};
    return (
      message !== undefined &&
      node === this.#leader &&
      isUnread(message) &&
      /term|:0.*:0|^$/i.test(message.outline ?? '')
    );
  }

  unreadKinds(): readonly UnreadKind[] {
    const { dialect, reigns, cases } = this.#knowledge;
    // A node that founds a cluster alone leads it without an election, and the others then join.
    const isFounder =
      reigns.size === 1 && this.#beginsWithLog && !this.#showsCandidates && !this.#mayHaveCampaigned();
    const kinds: EssentialKind[] = [];
    if (!this.#showsEntries) kinds.push('append');
    if (!dialect.showsVotes && !isFounder) kinds.push('vote');
    else if (!this.#showsCandidates && !isFounder && !cases.has('two-votes')) kinds.push('vote request');
    if (!dialect.showsAcknowledgments) kinds.push('acknowledgment');
    return kinds.map((kind) => {
      const example = this.#examples.get(kind)?.outline;
      return example === undefined ? { kind } : { kind, example };
    });
  }
}
