// Finds the methods that are not Raft's, such as those that forward clients' calls. All of Raft's calls carry a term, so a method that
// never does is something else, provided that the store's votes and appends were understood on other methods. Pure.

import type { Json } from '../../../../checkers/json.ts';
import { hasEntries, isUnread, type RaftEvent, type RaftMessage } from '../../../../checkers/raft/events.ts';
import { embeddedJson } from '../../../../checkers/raft/reading/embedded-json.ts';
import { positionWords, raftWords } from '../../../../checkers/raft/reading/origin.ts';

/** Any further method may be Raft's. */
const maxMethods = 1_000;

export class Methods {
  /** By method, whether it may be Raft's. */
  readonly #mayBeRaft = new Map<string, boolean>();
  #showsVotes = false;
  #showsAcknowledgments = false;
  /** An append with entries has called its term a term, so a message without that word has none. */
  #showsTerms = false;

  /** `messages` are those that were read from `json`. */
  add(method: string, json: Json | undefined, messages: readonly RaftMessage[], isResponse: boolean): void {
    for (const message of messages) {
      this.#showsVotes ||= message.type === 'vote-reply' && message.granted === true;
      this.#showsAcknowledgments ||= message.type === 'append-reply' && message.success === true;
      this.#showsTerms ||= hasEntries(message) && /term/i.test(namesIn(json));
    }
    const mayBeRaft = this.#mayBeRaft.get(method) ?? this.#mayBeRaft.size >= maxMethods;
    // A response in plain text, such as an error, stays unread by itself.
    if (mayBeRaft || method === '' || (json === undefined && isResponse)) return;
    const words = `${method} ${namesIn(json)}`;
    this.#mayBeRaft.set(
      method,
      messages.some((message) => message.type !== 'other' || message.mayHoldEntries) ||
        raftWords.test(words) ||
        (!isResponse && positionWords.test(words)),
    );
  }

  /** The same events, in which the unread messages of other methods are unrelated. */
  withoutOthers(events: Iterable<RaftEvent>): Iterable<RaftEvent> {
    const others = new Set([...this.#mayBeRaft].flatMap(([method, mayBeRaft]) => (mayBeRaft ? [] : method)));
    const isRaftUnderstood = this.#showsVotes && this.#showsAcknowledgments && this.#showsTerms;
    if (others.size === 0 || !isRaftUnderstood) return events;
    return {
      *[Symbol.iterator]() {
        for (const event of events) {
          const isOther =
            event.kind !== 'start' &&
            isUnread(event.message) &&
            others.has(event.message.origin?.method ?? '');
          yield isOther ? { ...event, message: { type: 'other', isUnrelated: true } } : event;
        }
      },
    };
  }
}

/** Includes the names in JSON inside a string. */
function namesIn(json: Json | undefined, depth = 6): string {
  const value = typeof json === 'string' ? embeddedJson(json) : json;
  if (typeof value !== 'object' || value === null || depth === 0) return '';
  return Object.entries(value)
    .map(([name, member]) => `${name} ${namesIn(member, depth - 1)}`)
    .join(' ');
}
