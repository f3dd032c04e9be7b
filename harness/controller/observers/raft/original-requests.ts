// Gathers all that a voter can see of a request on the network, so that the shapes of vote requests can be compared.

import { DefaultMap } from '../../../../checkers/raft/collections.ts';
import { VoteShapes } from '../../../../checkers/raft/dialect/vote-shapes.ts';
import type { RaftMessage } from '../../../../checkers/raft/events.ts';
import type { RaftRole } from '../../../facts/raft-roles.ts';
import type { Payload } from '../../../traffic/payload.ts';
import type { Route, TappedMessage } from '../../../traffic/traffic-reader.ts';
import { isUnrelated } from './read-message.ts';

export class OriginalRequests {
  readonly #shapes = new DefaultMap<RaftRole, VoteShapes>(() => new VoteShapes());
  /** For each stream or datagram, the last object that may announce the next: an unread greeting, or a header that is not Raft's. */
  readonly #preambles = new WeakMap<Route, Payload | undefined>();

  /** Must get each payload in order, with the messages that were read in it. */
  withShapes(
    messages: readonly RaftMessage[],
    { payload, route }: Pick<TappedMessage, 'payload' | 'route'>,
    role: RaftRole,
  ): readonly RaftMessage[] {
    const earlier = this.#preambles.get(route);
    const isGreeting = !this.#preambles.has(route) && messages.every(({ type }) => type === 'other');
    this.#preambles.set(route, isGreeting || messages.every(isUnrelated) ? payload : earlier);
    return messages.map((message, placeInBatch) => {
      if (message.type !== 'vote') return message;
      const { json, label, framing, exchange } = payload;
      const { from, to, port } = route;
      const preamble = earlier?.exchange?.number === exchange?.number ? earlier?.json : undefined;
      const content = { json, placeInBatch, label, framing, preamble, port };
      return this.#shapes.of(role).add(message, { from, to, content });
    });
  }
}
