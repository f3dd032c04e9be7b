// Recordings during which the clock of the engine's host is set.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { sampleSize } from '../../checkers/sample-size.fixture.ts';
import { nanosPerMs as ms, nanosPerSecond } from '../../harness/core/time/clock.ts';
import type { TrafficEvent } from '../../harness/core/traffic-tap.ts';
import { arrivalBytes, type PacketRecord } from './capture-records.ts';
import { datagram, segment } from './network.fixture.ts';
import { tcpFlags } from './packets.ts';
import { Captures } from './recording.fixture.ts';
import { streamsOf } from './traffic.fixture.ts';

const steps = [0.001, 3, 50, 2_000, 3_600_000].flatMap((size) => [size * ms, -size * ms]);
const nodes = ['a', 'b', 'c'];

interface Sent {
  readonly time: number;
  /** The numbers of the datagrams that its sender had sent or received before. */
  readonly causes: readonly number[];
}

/** Numbered datagrams cross each other or get lost, while the clock is set and each capture falls behind as it likes. */
function exchange(choose: (count: number) => number) {
  const captures = new Captures(nodes);
  const { recording } = captures;
  const states = nodes.map((name, index) => ({
    name,
    host: index + 1,
    seen: [] as number[],
    inbound: [] as number[],
    queued: [] as PacketRecord[],
  }));
  const pick = <T>(choices: readonly T[]): T => choices[choose(choices.length)] as T;
  const packetOf = (number: number, host: number): Buffer => datagram(String(number).padEnd(200), host);
  const sent: Sent[] = [];
  const events: TrafficEvent[] = [];
  for (let time = ms; time < 1_500 * ms; time += 3 * ms) {
    const { name, host, seen, inbound, queued } = pick(states);
    if (choose(100) === 0) captures.setClock(pick(steps));
    for (const number of inbound.splice(0, choose(3))) {
      queued.push(captures.capture(name, 'arrival', time, packetOf(number, host).subarray(0, arrivalBytes)));
      seen.push(number);
    }
    if (choose(2) === 0) {
      const peer = pick(states.filter((state) => state.name !== name));
      const number = sent.push({ time: time + ms, causes: [...seen] }) - 1;
      queued.push(captures.capture(name, 'departure', time + ms, packetOf(number, peer.host)));
      seen.push(number);
      if (choose(10) > 0) peer.inbound.push(number);
    }
    if (choose(10) === 0) captures.checkpoint(time + 2 * ms, [name]);
    if (choose(10) === 0) for (const packet of queued.splice(0, choose(30))) recording.add(name, packet);
    events.push(...recording.take());
  }
  captures.checkpoint(2_000 * ms);
  for (const { name, queued } of states) for (const packet of queued) recording.add(name, packet);
  return { sent, events: [...events, ...recording.take()] };
}

it('reports every datagram after all that may have caused it, and never late', async () => {
  const property = fc.property(fc.iterator(fc.noBias(fc.nat()), { minLength: Infinity }), (numbers) => {
    const { sent, events } = exchange((count) => (numbers.next().value as number) % count);
    const reported = new Set<number>();
    for (const { bytes, time } of events.filter((event) => event.kind === 'send-datagram')) {
      const number = Number(bytes.toString());
      const original = sent[number] as Sent;
      expect(original.causes.filter((cause) => !reported.has(cause))).toEqual([]);
      expect(time).toBeLessThanOrEqual(original.time);
      reported.add(number);
    }
    expect(reported.size).toBe(sent.length);
  });
  await fc.assert(property, { seed: 1, numRuns: sampleSize(5, 40) });
});

it.each(steps)(
  'keeps a reply behind its request across a step of %d ns that is not announced yet',
  (step) => {
    const { syn, ack } = tcpFlags;
    const captures = new Captures();
    const { recording } = captures;
    const packets = [
      segment('b', syn | ack, 499, 100),
      segment('a', ack, 100, 500, 'vote?'),
      segment('b', ack, 500, 105, 'yes'),
    ];
    for (const [index, { from, bytes }] of packets.entries()) {
      const [to, time] = [from === 'a' ? 'b' : 'a', (100 + index) * ms];
      captures.send(from, time, bytes);
      if (index === 1) captures.setClock(step, false);
      recording.add(to, captures.capture(to, 'arrival', time + 1, bytes));
    }
    for (const time of [200, 400]) captures.checkpoint(time * ms);
    captures.send('a', 500 * ms, segment('a', ack, 105, 503, ' thanks').bytes);
    captures.checkpoint(600 * ms);
    const events = recording.take();
    expect(streamsOf(events).map(({ text }) => text)).toEqual(['vote? thanks', 'yes']);
    // Later packets have their own times again.
    expect(events.findLast((event) => event.kind === 'send')?.time).toBe(499.75 * ms);
  },
);

it('ends before the step if a packet arrives there that no node has sent', () => {
  const captures = new Captures();
  const { recording } = captures;
  captures.send('a', ms, datagram('before', 2));
  captures.checkpoint(200 * ms);
  captures.setClock(-ms);
  recording.add('b', captures.capture('b', 'arrival', 300 * ms, datagram('rewritten', 2)));
  for (const time of [400, 600]) captures.checkpoint(time * ms);
  captures.send('a', 700 * ms, datagram('after', 2));
  captures.checkpoint(800 * ms);
  expect(recording.hasReached(700 * ms)).toBe(false);
  captures.checkpoint(10 * nanosPerSecond);
  expect(recording.take().map(({ kind }) => kind)).toEqual(['send-datagram', 'deliver-datagram', 'gap']);
});
