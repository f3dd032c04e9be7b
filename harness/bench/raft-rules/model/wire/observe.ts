// What an observer sees of an execution, on the network or in the nodes' files.

import { Stream } from '../../../../core/random.ts';
import type { Execution } from '../raft/cluster.ts';
import type { Packet } from '../raft/messages.ts';
import type { Damage } from './damage.ts';
import { type Encoded, encode } from './encode.ts';
import type { Spelling } from './spellings.ts';

/** A send and its receipts share one frame. */
export interface Frame {
  readonly from: string;
  readonly to: string;
  /** Undefined for opaque bytes. */
  readonly content: Encoded | undefined;
  readonly connection?: number;
}

export type Sighting = {
  readonly node: string;
  readonly tick: number;
  /** Its index in the trace. Unrelated traffic has that of the event before it. */
  readonly origin: number;
} & ({ readonly kind: 'start' } | { readonly kind: 'send' | 'receive'; readonly frame: Frame });

export function observe({ trace, scenario }: Execution, spelling: Spelling, damage?: Damage): Sighting[] {
  const frames = new Map<Packet, Frame>();
  const sightings: Sighting[] = [];
  for (const [origin, event] of trace.entries()) {
    const { node, tick } = event;
    if (event.kind === 'start') {
      sightings.push({ kind: 'start', node, tick, origin });
      continue;
    }
    const { kind, packet } = event;
    const frame = frames.get(packet) ?? frameOf(packet, spelling, damage);
    frames.set(packet, frame);
    sightings.push({ kind, node, tick, origin, frame });
    const json = kind === 'send' ? unrelatedTraffic(packet, spelling) : undefined;
    if (json === undefined) continue;
    const unrelated = { from: packet.from, to: packet.to, content: { json } };
    sightings.push(
      { kind: 'send', node, tick, origin, frame: unrelated },
      { kind: 'receive', node: packet.to, tick, origin, frame: unrelated },
    );
  }
  return inObservedOrder(sightings, spelling, scenario.seed);
}

function frameOf(packet: Packet, spelling: Spelling, damage: Damage | undefined): Frame {
  const { from, to, call } = packet;
  const disguise = damage?.packets.has(packet) ? damage.disguise : undefined;
  const content = disguise === 'opaque' ? undefined : encode(packet, spelling, disguise);
  return { from, to, content, ...(spelling.pairing === 'connection' && { connection: call }) };
}

function unrelatedTraffic({ call, from, message }: Packet, spelling: Spelling): Encoded['json'] | undefined {
  if (spelling.hasGossip && call % 17 === 0) return { type: 'gossip', member: from, status: 'alive' };
  if (!spelling.hasForwardedCalls || call % 19 !== 0) return undefined;
  return 'request' in message
    ? { type: 'forward_reply', term: message.term, success: true }
    : { type: 'forward', key: 'x', value: call };
}

function inObservedOrder(sightings: Sighting[], { view }: Spelling, seed: number): Sighting[] {
  if (view === 'network') return sightings;
  const random = Stream.of(seed).fork('clocks').source();
  const files = [...new Set(sightings.map(({ node }) => node))].map((name) => {
    const skewTicks = random.integer(30);
    const lines = sightings.filter(({ node }) => node === name);
    return lines.map((line) => ({
      ...line,
      tick: view === 'files-without-times' ? 0 : line.tick + skewTicks,
    }));
  });
  return files.flat().sort((a, b) => a.tick - b.tick);
}

/** A frame's JSON as a line in a node's file. */
export function fileLine(
  json: Encoded['json'],
  kind: 'send' | 'receive',
  peer: string,
  spelling: Spelling,
): Encoded['json'] {
  const line = { [kind === 'send' ? 'to' : 'from']: peer, ...json };
  return spelling.hasLoggerMembers ? { level: 'info', event: kind, ...line } : line;
}
