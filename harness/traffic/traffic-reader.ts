// Turns the bytes that an environment has tapped into messages that are sent and that arrive.

import { RecentMap } from '../../checkers/raft/collections.ts';
import type { NodeName } from '../core/environment.ts';
import type { TrafficEvent } from '../core/traffic-tap.ts';
import { ConnectionReader } from './connection-reader.ts';
import type { Payload } from './payload.ts';
import type { Project, Protocol } from './protocol.ts';
import { payloadsIn } from './protocols/json/json-scanner.ts';
import { json } from './protocols/json.ts';
import { protocols } from './protocols/table.ts';

export interface Route {
  readonly from: NodeName;
  readonly to: NodeName;
  /** How often `from` had started when it wrote the bytes. A kernel may still send them after the next start. */
  readonly incarnation: number;
  /** The number of the connection. Absent for a datagram. */
  readonly channel?: number;
  /** The port that the connection or the datagram was addressed to. */
  readonly port: number | undefined;
}

export interface TappedMessage {
  readonly payload: Payload;
  readonly route: Route;
  readonly protocol: Protocol | undefined;
  readonly time: number;
}

export type OnArrival = (time: number) => void;

export interface MessageListener {
  /** The traffic between two nodes is skipped if this returns nothing for them. */
  projectOf(from: NodeName, to: NodeName): Project | undefined;
  /** Returns the functions to call each time that it arrives. */
  onSend(message: TappedMessage): readonly OnArrival[];
}

interface Stream {
  readonly route: Route;
  readonly reader: ConnectionReader;
  readonly inFlight: { readonly onArrival: readonly OnArrival[]; readonly end: number }[];
  delivered: number;
  isClosed: boolean;
}

/** The datagrams before these many have been lost. */
const maxDatagramsInFlight = 10_000;

export class TrafficReader {
  readonly #listener: MessageListener;
  readonly #streams = new Map<number, Stream>();
  readonly #datagrams = new RecentMap<number, readonly OnArrival[]>(maxDatagramsInFlight);
  readonly #starts = new Map<NodeName, number>();

  constructor(listener: MessageListener) {
    this.#listener = listener;
  }

  read(event: Exclude<TrafficEvent, { kind: 'gap' }>): void {
    switch (event.kind) {
      case 'start':
        this.#starts.set(event.node, this.incarnationOf(event.node) + 1);
        return;
      case 'open':
        return this.#open(event);
      case 'send':
        return this.#send(event.stream, event.bytes, event.time);
      case 'deliver':
        return this.#deliver(event.stream, event.size, event.time);
      case 'close':
        return this.#close(event.stream);
      case 'send-datagram':
        return this.#sendDatagram(event);
      case 'deliver-datagram':
        for (const onArrival of this.#datagrams.get(event.datagram) ?? []) onArrival(event.time);
    }
  }

  incarnationOf(node: NodeName): number {
    return this.#starts.get(node) ?? 0;
  }

  #open({ stream: number, from, to, port }: Extract<TrafficEvent, { kind: 'open' }>): void {
    const project = this.#listener.projectOf(from, to);
    if (project === undefined) return;
    this.#streams.set(number, {
      route: { from, to, port, incarnation: this.incarnationOf(from), channel: number >> 1 },
      reader: this.#streams.get(reverseOf(number))?.reader ?? new ConnectionReader(protocols, project),
      inFlight: [],
      delivered: 0,
      isClosed: false,
    });
  }

  #send(number: number, bytes: Buffer, time: number): void {
    const stream = this.#streams.get(number);
    if (stream === undefined) return;
    const { route, reader, inFlight } = stream;
    for (const { payload, end } of reader.push(number % 2 === 0 ? 'caller' : 'callee', bytes))
      inFlight.push({
        onArrival: this.#listener.onSend({ payload, route, protocol: reader.protocol, time }),
        end,
      });
  }

  #deliver(number: number, size: number, time: number): void {
    const stream = this.#streams.get(number);
    if (stream === undefined) return;
    stream.delivered += size;
    const count = stream.inFlight.findIndex(({ end }) => end > stream.delivered);
    const arrived = stream.inFlight.splice(0, count === -1 ? Infinity : count);
    // A new process cannot read the connections of the old one.
    const receiver = this.#streams.get(reverseOf(number))?.route;
    if (receiver !== undefined && receiver.incarnation < this.incarnationOf(receiver.from)) return;
    for (const message of arrived) for (const onArrival of message.onArrival) onArrival(time);
  }

  #close(number: number): void {
    const stream = this.#streams.get(number);
    if (stream !== undefined) stream.isClosed = true;
    if (this.#streams.get(reverseOf(number))?.isClosed === false) return;
    this.#streams.delete(number);
    this.#streams.delete(reverseOf(number));
  }

  #sendDatagram({
    datagram,
    from,
    to,
    port,
    bytes,
    time,
  }: Extract<TrafficEvent, { kind: 'send-datagram' }>): void {
    if (this.#listener.projectOf(from, to) === undefined) return;
    const route = { from, to, port, incarnation: this.incarnationOf(from) };
    this.#datagrams.set(
      datagram,
      payloadsIn(bytes).flatMap((payload) => this.#listener.onSend({ payload, route, protocol: json, time })),
    );
  }
}

function reverseOf(stream: number): number {
  return stream ^ 1;
}
