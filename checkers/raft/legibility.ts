// How much of a group's traffic was understood, and which kinds of messages were not.

import { type Append, hasEntries, isUnread, type RaftMessage } from './events.ts';
import { shapesOf, type UnreadExample } from './reading/shapes.ts';
import { isPartlyRead } from './reading/unread.ts';
import type { Knowledge } from './rules/knowledge.ts';
import type { ReceivedEntries } from './rules/received-entries.ts';
import type { MessageStep } from './steps.ts';

/** Without any one of these, most rules have nothing to decide. */
export type EssentialKind = 'append' | 'vote request' | 'vote' | 'acknowledgment';

export type UnreadKind = {
  readonly kind: EssentialKind;
  /** The outline of an unread message that may be of that kind. */
  readonly example?: string;
};

const maxExamples = 200;

export class Legibility {
  /** Of the messages that were sent. */
  understood = 0;
  unread = 0;
  replies = 0;
  pairedReplies = 0;
  readonly #knowledge: Knowledge;
  readonly #received: ReceivedEntries;
  #showsEntries = false;
  #showsCandidates = false;
  /** Undefined if it was an append. */
  #firstMessage: MessageStep | undefined;
  #leader: string | undefined;
  #beginsWithLog = false;
  readonly #examples = new Map<string, UnreadExample>();

  constructor(knowledge: Knowledge, received: ReceivedEntries) {
    this.#knowledge = knowledge;
    this.#received = received;
  }

  learn(step: MessageStep): void {
    const { kind, node, message } = step;
    const hasUnreadPart = isUnread(message) || isPartlyRead(message);
    if (hasUnreadPart && step.sentAs === undefined) this.#addExample(message);
    if (kind !== 'send') return;
    if (hasUnreadPart) this.unread++;
    else if (message.type !== 'other') this.understood++;
    if (message.type === 'vote-reply' || message.type === 'append-reply') {
      this.replies++;
      if (step.answer.requests.length > 0) this.pairedReplies++;
    }
    if (message.type === 'append-reply' && message.success) this.#noteUnreadSnapshot(step);
    this.#showsEntries ||= hasEntries(message);
    this.#showsCandidates ||= message.type === 'vote' && !message.isPreVote;
    if (message.type === 'append') {
      if (this.#leader === undefined)
        this.#beginsWithLog = (message.prev?.index ?? 0) > 0 || (message.commit ?? 0) > 0;
      this.#leader = node;
    } else if (this.#leader === undefined) this.#firstMessage ??= step;
  }

  /** An unknown part of an append matters only if a follower accepts a position that had never reached it. */
  #noteUnreadSnapshot({ node, answer }: MessageStep): void {
    const requests = answer.requests.map(({ message }) => message);
    const [request] = requests;
    if (request === undefined || isPartlyRead(request)) return;
    if (!requests.every((each) => this.#needsUnreadSnapshot(node, each))) return;
    this.understood--;
    this.unread++;
    this.#addExample(request);
  }

  #needsUnreadSnapshot(node: string, request: RaftMessage): boolean {
    if (request.type !== 'append' || !request.mayHoldSnapshot || !request.prev?.term) return false;
    return !this.#received.has(node, request.prev);
  }

  #addExample(message: RaftMessage): void {
    const { outline, origin } = message;
    if (outline === undefined || this.#examples.size >= maxExamples) return;
    const { hasUnreadEntries, mayHoldSnapshot }: Partial<Append> = message.type === 'append' ? message : {};
    const example = {
      outline,
      origin,
      ...(hasUnreadEntries && { hasUnreadEntries }),
      ...(mayHoldSnapshot && { mayHoldSnapshot }),
    };
    this.#examples.set(JSON.stringify(example), example);
  }

  examples(): readonly UnreadExample[] {
    return [...this.#examples.values()];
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
    const shapes = shapesOf(this.examples());
    return kinds.map((kind) => {
      const example = shapes.find((shape) => shape.kind === kind)?.outline;
      return example === undefined ? { kind } : { kind, example };
    });
  }
}
