// Decides whether a store's protobuf messages are etcd/raft's. Since version 3.7, the library marshals only the fields that it has
// set, so they need the same evidence as JSON without zeros. But protobuf has no names, so reading them remains a guess until a node
// has acknowledged entries. A guess that the run does not confirm is withdrawn. Pure.

import {
  endOf,
  hasEntries,
  isRequest,
  type RaftEvent,
  type RaftMessage,
} from '../../../../checkers/raft/events.ts';
import { RaftpbEvidence, types } from '../../../../checkers/raft/reading/libraries/etcd.ts';
import { Members } from '../../../../checkers/raft/reading/members.ts';
import type { Payload } from '../../../traffic/payload.ts';
import { notJson } from '../../../traffic/protocols/json/json-scanner.ts';
import type { Unmarshaled } from '../../../traffic/protocols/rafthttp/raftpb.ts';

const typeNumbers = Object.values(types);
const header = ['type', 'to', 'from', 'term'];
const numbers = [...header, 'logTerm', 'index', 'commit', 'reject', 'rejectHint'];

/** The fields that the library sets in one kind of message, besides the header. */
interface Layout {
  readonly always?: readonly string[];
  readonly sometimes?: readonly string[];
}

const voteRequest: Layout = { always: ['logTerm', 'index'], sometimes: ['context'] };
const voteReply: Layout = { sometimes: ['reject'] };
const refusal: Layout = { always: ['logTerm', 'index', 'reject', 'rejectHint'] };
/** The rules read none of its fields. */
const otherMessage: Layout = { sometimes: ['index', 'entries', 'commit', 'context'] };
const layouts = new Map<number, Layout>([
  [types.MsgApp, { always: ['logTerm', 'index', 'commit'], sometimes: ['entries'] }],
  [types.MsgAppResp, { sometimes: ['index'] }],
  [types.MsgVote, voteRequest],
  [types.MsgPreVote, voteRequest],
  [types.MsgVoteResp, voteReply],
  [types.MsgPreVoteResp, voteReply],
  [types.MsgSnap, { always: ['snapshot'] }],
]);

/** Whether it has every number, as the library marshals a message up to version 3.6. */
export function hasZeros({ message, fields }: Unmarshaled): boolean {
  return typeNumbers.includes(message.type) && numbers.every((name) => fields.includes(name));
}

function fitsLibrary({ message: { type, reject }, fields }: Unmarshaled): boolean {
  if (!typeNumbers.includes(type)) return false;
  const isRefusal = type === types.MsgAppResp && reject;
  const { always = [], sometimes = [] } = isRefusal ? refusal : (layouts.get(type) ?? otherMessage);
  const allowed = [...header, ...always, ...sometimes];
  return always.every((name) => fields.includes(name)) && fields.every((name) => allowed.includes(name));
}

export class MarshaledRaftpb {
  readonly #evidence = new RaftpbEvidence();
  #writesZeros = false;
  /** The last message that was accepted had no zeros. During an upgrade, some nodes write them and others do not. */
  #isGuessing = false;
  #hasGuessed = false;
  #isConfirmed = false;
  /** By the last index of each append with entries since the first guess, whether that append was one. */
  readonly #appendEnds = new Map<number | undefined, boolean>();

  get isEstablished(): boolean {
    return this.#writesZeros || this.#evidence.isEstablished;
  }

  /** Must get the messages in order. */
  accepts(candidate: Unmarshaled): boolean {
    const { message, fields } = candidate;
    const isWhole = hasZeros(candidate);
    const present = Object.fromEntries(fields.map((name) => [name, true]));
    const members = new Members('').with({ ...present, type: message.type });
    if (!this.#evidence.accepts(members, { isWhole, fits: fitsLibrary(candidate) })) return false;
    this.#writesZeros ||= isWhole;
    this.#isGuessing = !isWhole;
    return true;
  }

  /** A payload that may be raftpb becomes JSON if it is accepted, and unreadable otherwise. */
  resolved(payload: Payload): Payload {
    const { raftpb } = payload;
    if (raftpb === undefined) return payload;
    return this.accepts(raftpb)
      ? { ...payload, json: raftpb.message }
      : { ...payload, raftpb: undefined, obstacle: notJson };
  }

  /** For the messages that were read from the bytes that it has just accepted. */
  marked(messages: readonly RaftMessage[]): readonly RaftMessage[] {
    if (this.#isConfirmed || !this.#isGuessing) return messages;
    this.#hasGuessed = true;
    return messages.map((message) => ({ ...message, isGuess: true }));
  }

  /** Must get all messages of the run in order, however they were read. */
  learn(messages: readonly RaftMessage[]): void {
    if (this.#isConfirmed) return;
    for (const message of messages) {
      const isGuess = 'isGuess' in message;
      const isInOtherForm = !isGuess && !this.#writesZeros;
      if (isInOtherForm) {
        if (isRequest(message) && message.type !== 'heartbeat') this.#evidence.ruleOut();
      } else if (this.#hasGuessed && hasEntries(message)) {
        this.#appendEnds.set(endOf(message)?.index, isGuess);
      } else if (message.type === 'append-reply' && message.success) {
        const wasGuess = this.#appendEnds.get(message.matchIndex);
        this.#isConfirmed ||= wasGuess !== undefined && (wasGuess || isGuess);
      }
    }
  }

  /** The same events, in which each guess is an ordinary message if the run has confirmed it, and unread otherwise. */
  withoutGuesses(events: Iterable<RaftEvent>): Iterable<RaftEvent> {
    if (!this.#hasGuessed) return events;
    const isConfirmed = this.#isConfirmed;
    return {
      *[Symbol.iterator]() {
        for (const event of events) {
          if (event.kind === 'start' || !('isGuess' in event.message)) {
            yield event;
            continue;
          }
          const { isGuess: _, ...message } = event.message;
          yield { ...event, message: isConfirmed ? message : { type: 'other', mayHoldEntries: true } };
        }
      },
    };
  }
}
