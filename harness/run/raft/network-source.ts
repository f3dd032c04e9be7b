// Raft's messages, from the environment's tap on the network.

import { isRequest, type RaftEvent } from '../../../checkers/raft/events.ts';
import type { MessageTap, TappedMessage } from '../../core/message-tap.ts';
import { AppendEvidence } from '../leaders/append-evidence.ts';
import { Exchanges } from './exchanges.ts';
import { entryCount, type MessageSource, maxRecordedItems } from './message-source.ts';
import { EventLog } from './packing/event-log.ts';
import { type RaftRole, unrelated } from './read-message.ts';

export class NetworkSource implements MessageSource {
  readonly name = 'network';
  readonly #log = new EventLog();
  readonly logs = [this.#log];
  readonly appends = new AppendEvidence();
  isCutOff = false;
  /** Some message was a request of Raft. Heartbeats do not count, since other protocols have them too. */
  hasRequests = false;
  /** Some JSON was not understood, so a user can be shown how to map it. */
  hasUnreadJson = false;
  readonly #tap: MessageTap;
  readonly #roles: readonly RaftRole[];
  /** For the messages that may still arrive: the indexes of their `send` events. */
  readonly #sent = new WeakMap<TappedMessage, readonly number[]>();
  readonly #exchanges = new Exchanges();
  #items = 0;

  constructor(tap: MessageTap, roles: readonly RaftRole[]) {
    this.#tap = tap;
    this.#roles = roles;
  }

  read(): void {
    for (const event of this.isCutOff ? [] : this.#tap.take()) {
      if (event.kind === 'overflow' || this.#items > maxRecordedItems) return this.stop();
      if (event.kind === 'start') this.#record(event);
      else if (event.kind === 'send') this.#onSend(event.message, event.time);
      else this.#onReceive(event.message, event.time);
    }
  }

  stop(): void {
    this.isCutOff = true;
    this.#tap.setLimit(0);
  }

  #onSend(tapped: TappedMessage, time: number): void {
    const { from, to, channel } = tapped;
    const role = this.#roles.find(({ nodes }) => nodes.includes(to));
    if (role === undefined) return;
    const messages = role.nodes.includes(from) ? this.#exchanges.messagesIn(tapped, role) : [unrelated];
    const indexes = messages.map((message) => {
      this.hasRequests ||= isRequest(message) && message.type !== 'heartbeat';
      this.hasUnreadJson ||= message.outline !== undefined;
      this.#items += 2 + entryCount(message);
      const event = { kind: 'send', time, node: from, peer: to, message } as const;
      return this.#record(channel === undefined ? event : Object.assign(event, { channel }));
    });
    this.#sent.set(tapped, indexes);
  }

  #onReceive(tapped: TappedMessage, time: number): void {
    for (const sentAs of this.#sent.get(tapped) ?? []) this.#log.addArrival(time, sentAs);
  }

  #record(event: RaftEvent): number {
    this.appends.observe(event);
    return this.#log.add(event);
  }
}
