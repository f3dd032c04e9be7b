// Reads the messages on the network, and gives a request and its response the same ID.

import { RecentMap } from '../../../../checkers/raft/collections.ts';
import { type Family, familyOf, isRequest, type RaftMessage } from '../../../../checkers/raft/events.ts';
import { RaftpbEvidence } from '../../../../checkers/raft/reading/libraries/etcd.ts';
import { labelPattern, methodOf } from '../../../../checkers/raft/reading/origin.ts';
import { unreadMessage } from '../../../../checkers/raft/reading/unread.ts';
import type { RaftRole } from '../../../facts/raft-roles.ts';
import type { Payload } from '../../../traffic/payload.ts';
import { MarshaledRaftpb } from './marshaled-raftpb.ts';
import { Methods } from './methods.ts';
import { type Delivery, isUnrelated, readMessages, unrelated } from './read-message.ts';

/** A request that is lost never gets a response. */
const maxOpenRequests = 10_000;

const notJson: RaftMessage = { type: 'other', mayHoldEntries: true };

export class Exchanges {
  readonly methods = new Methods();
  readonly marshaled = new MarshaledRaftpb();
  readonly #openMethods = new RecentMap<string, string>(maxOpenRequests);
  /** The requests with one message that have no response yet, oldest first. */
  readonly #open = new Map<string, RaftMessage>();
  /** The store posts its replies as requests of their own in these families, so a response is only a receipt. */
  readonly #postedReplies = new Set<Family>();
  readonly #raftpb = new RaftpbEvidence();

  messagesIn(payload: Payload, channel: number | undefined, role: RaftRole): readonly RaftMessage[] {
    const messages = this.#read(payload, channel, role);
    this.marshaled.learn(messages);
    const method = this.#methodOf(payload, channel);
    const isResponse = payload.exchange?.isResponse === true;
    this.methods.add(method, payload.json, messages, isResponse);
    return messages.map((message) => {
      if (message.outline === undefined) return message;
      const origin = { method, label: labelPattern(payload.label ?? ''), ...(isResponse && { isResponse }) };
      return { ...message, origin };
    });
  }

  /** A response has the method of its request. */
  #methodOf({ json, label = '', requestPath = '', exchange }: Payload, channel: number | undefined): string {
    if (exchange === undefined) return methodOf(json, label);
    const id = `${channel}.${exchange.number}`;
    if (exchange.isResponse) {
      const method = this.#openMethods.get(id) ?? labelPattern(requestPath);
      this.#openMethods.delete(id);
      return method;
    }
    const method = methodOf(json, label);
    this.#openMethods.set(id, method);
    return method;
  }

  #read(payload: Payload, channel: number | undefined, role: RaftRole): readonly RaftMessage[] {
    const { exchange } = payload;
    if (exchange === undefined) return this.#readWithEvidence(payload, role, channel);
    const id = `${channel}.${exchange.number}`;
    return exchange.isResponse ? this.#inResponse(id, payload, role) : this.#inRequest(id, payload, role);
  }

  #readWithEvidence(payload: Payload, role: RaftRole, channel?: number): readonly RaftMessage[] {
    const { marshaled } = this;
    return payload.raftpb === undefined
      ? readPayload(payload, role, { channel, raftpb: this.#raftpb, marshaled })
      : marshaled.marked(readPayload(payload, role, { channel }));
  }

  #inRequest(id: string, payload: Payload, role: RaftRole): readonly RaftMessage[] {
    const messages = this.#readWithEvidence(payload, role);
    const [only] = messages;
    if (only === undefined || messages.length > 1) return messages;
    // The response to a body with several requests may answer any of them.
    this.#open.set(id, this.#open.has(id) ? notJson : only);
    if (only.type === 'vote-reply' || only.type === 'append-reply') this.#postedReplies.add(familyOf(only));
    if (this.#open.size > maxOpenRequests) this.#open.delete(this.#open.keys().next().value as string);
    // A reply that is posted by itself answers an earlier exchange.
    return isRequest(only) || only.type === 'other' ? [{ ...only, id }] : messages;
  }

  /** etcd/raft has no calls, so a response is a receipt, or carries messages as a request does. */
  #afterRaftpb(payload: Payload, role: RaftRole): readonly RaftMessage[] {
    const messages = this.#readWithEvidence(payload, role);
    return messages.filter((each) => each.type !== 'other' || each.mayHoldEntries);
  }

  #inResponse(id: string, payload: Payload, role: RaftRole): readonly RaftMessage[] {
    const request = this.#open.get(id);
    this.#open.delete(id);
    const mayBeRaftpb = request?.type !== 'other' || request.isTrivial;
    const isRaftpb = this.#raftpb.isEstablished || this.marshaled.isEstablished;
    if (payload.raftpb !== undefined || (isRaftpb && mayBeRaftpb)) return this.#afterRaftpb(payload, role);
    const messages = readResponse(payload, role, request);
    const [only] = messages;
    if (only === undefined || messages.length > 1) return messages;
    if (request !== undefined && this.#postedReplies.has(familyOf(request)) && !('mayHoldEntries' in only))
      return [unrelated];
    return request !== undefined || only.type === 'other' ? [{ ...only, id }] : messages;
  }
}

function readResponse(
  payload: Payload,
  role: RaftRole,
  request: RaftMessage | undefined,
): readonly RaftMessage[] {
  // A snapshot may be sent as bytes, and answered in JSON.
  if (request === undefined || request === notJson) return readPayload(payload, role);
  if (isRequest(request)) return readPayload(payload, role, { request });
  if (isUnrelated(request)) return [unrelated];
  // The answer to a call that a follower has forwarded may look like an acknowledgment.
  return [payload.json === undefined ? notJson : unreadMessage(payload.json)];
}

function readPayload(
  { json, label }: Payload,
  role: RaftRole,
  delivery: Delivery = {},
): readonly RaftMessage[] {
  return json === undefined ? [notJson] : readMessages(json, { label, ...delivery }, role).messages;
}
