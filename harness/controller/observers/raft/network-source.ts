// Raft's messages, from the environment's tap on the network.

import {
  isRequest,
  type RaftEvent,
  type RaftMessage,
  reachedLimit,
} from '../../../../checkers/raft/events.ts';
import type { NodeName } from '../../../core/environment.ts';
import type { TrafficTap } from '../../../core/traffic-tap.ts';
import type { RaftRole } from '../../../facts/raft-roles.ts';
import type { EventLog } from '../../../run-directory/raft/packing/event-log.ts';
import { NetworkLog } from '../../../run-directory/raft/packing/network-log.ts';
import type { Obstacle } from '../../../traffic/payload.ts';
import type { Project } from '../../../traffic/protocol.ts';
import { type OnArrival, type TappedMessage, TrafficReader } from '../../../traffic/traffic-reader.ts';
import { AppendEvidence } from './append-evidence.ts';
import { Exchanges } from './exchanges.ts';
import { entryCount, type MessageSource, maxRecordedItems } from './message-source.ts';
import { OriginalRequests } from './original-requests.ts';
import { unrelated } from './read-message.ts';

export class NetworkSource implements MessageSource {
  readonly name = 'network';
  readonly appends = new AppendEvidence();
  /** All bytes between the nodes so far, whether or not they could be decoded. */
  sentBytes = 0;
  cutOffReason: string | undefined;
  /** The tap may have missed messages from the start, so nothing can be concluded from the others. */
  isVoid = false;
  /** Some message was a request of Raft. Heartbeats do not count, since other protocols have them too. */
  hasRequests = false;
  hasJsonRequests = false;
  /** Some message was decoded but not understood, so a user can be shown how to map it. */
  hasUnmappedMessages = false;
  /** The first with a remedy, or else the first of all. */
  obstacle: Obstacle | undefined;
  readonly #tap: TrafficTap;
  readonly #roles: ReadonlyMap<NodeName, RaftRole>;
  readonly #reader: TrafficReader;
  readonly #exchanges = new Exchanges();
  readonly #originals = new OriginalRequests();
  #log = new NetworkLog();
  readonly #rolesWithRaftTransport = new Set<RaftRole>();
  #items = 0;

  constructor(tap: TrafficTap, roles: readonly RaftRole[], projectOf: (role: RaftRole) => Project) {
    this.#tap = tap;
    this.#roles = new Map(roles.flatMap((role) => role.nodes.map((node) => [node, role])));
    const projects = new Map<RaftRole | undefined, Project>(roles.map((role) => [role, projectOf(role)]));
    this.#reader = new TrafficReader({
      projectOf: (from, to) => projects.get(this.#roles.get(to) ?? this.#roles.get(from)),
      onSend: (message) => this.#onSend(message),
    });
  }

  get logs(): readonly EventLog[] {
    return [this.#log.seen];
  }

  read(): void {
    for (const event of this.cutOffReason === undefined ? this.#tap.take() : []) {
      if (event.kind === 'gap') {
        this.isVoid = event.isRetroactive === true;
        return this.stop(event.reason);
      }
      if (this.#items > maxRecordedItems) return this.stop(reachedLimit);
      if (event.kind === 'start') {
        this.appends.observe(event);
        this.#log.addStart(event);
      }
      if (event.kind === 'send' || event.kind === 'send-datagram') this.sentBytes += event.bytes.length;
      this.#reader.read(event);
    }
  }

  stop(reason: string): void {
    if (this.cutOffReason !== undefined) return;
    this.cutOffReason = reason;
    this.#tap.setLimit(0);
  }

  events(origin: number): Iterable<RaftEvent> {
    const { methods, marshaled } = this.#exchanges;
    return methods.withoutOthers(marshaled.withoutGuesses(this.#log.events(origin)));
  }

  #onSend(tapped: TappedMessage): readonly OnArrival[] {
    const { from, to, channel, incarnation } = tapped.route;
    return this.#messagesIn(tapped).map((message) => {
      if (isRequest(message) && message.type !== 'heartbeat') {
        this.hasRequests = true;
        this.hasJsonRequests ||= tapped.protocol?.carries === 'json';
      }
      this.hasUnmappedMessages ||= message.outline !== undefined;
      this.#items += 2 + entryCount(message);
      const event = { kind: 'send', time: tapped.time, node: from, peer: to, message } as const;
      if (channel !== undefined) Object.assign(event, { channel });
      if (incarnation === this.#reader.incarnationOf(from)) this.appends.observe(event);
      return this.#log.addSend(event, incarnation);
    });
  }

  #messagesIn(tapped: TappedMessage): readonly RaftMessage[] {
    const { route, protocol } = tapped;
    const role = this.#roles.get(route.to);
    if (role === undefined) return [];
    if (role !== this.#roles.get(route.from)) return [unrelated];
    // Beside a Raft library's transport, gossip and forwarded calls leave no doubt.
    if (protocol?.carries === 'raft') this.#noteRaftTransport(role);
    else if (this.#rolesWithRaftTransport.has(role)) return [];
    const payload = this.#exchanges.marshaled.resolved(tapped.payload);
    if (this.obstacle === undefined || (this.obstacle.remedy === undefined && payload.obstacle?.remedy))
      this.obstacle = payload.obstacle;
    const messages = this.#exchanges.messagesIn(payload, route.channel, role);
    const shaped = this.#originals.withShapes(messages, { payload, route }, role);
    return shaped.filter((each) => !('isTrivial' in each));
  }

  #noteRaftTransport(role: RaftRole): void {
    if (this.#rolesWithRaftTransport.has(role)) return;
    this.#rolesWithRaftTransport.add(role);
    if (this.hasRequests) return;
    this.#log = this.#log.withoutMessages();
    this.obstacle = undefined;
  }
}
