import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSize } from '../../checkers/sample-size.fixture.ts';
import { nanosPerSecond } from '../../harness/core/time/clock.ts';
import { overflow, type TrafficEvent } from '../../harness/core/traffic-tap.ts';
import { probePort } from '../../harness/network/helper/protocol.ts';
import { EngineClock } from './engine-clock.ts';
import { conversation, type Packet, segment, udpFragments } from './network.fixture.ts';
import { tcpFlags } from './packets.ts';
import { Captures } from './recording.fixture.ts';
import { streamsOf } from './traffic.fixture.ts';

const { syn, ack, fin, rst } = tcpFlags;
const seeded = { seed: 1, numRuns: sampleSize(15, 60) };

/** A number stands for that many seconds of silence. */
function record(steps: readonly (Packet | number)[], captures = new Captures()): TrafficEvent[] {
  let time = 0;
  return steps.flatMap((step) => {
    if (typeof step === 'number') time += step * nanosPerSecond;
    else captures.send(step.from, time++, step.bytes);
    captures.checkpoint(time);
    return captures.recording.take();
  });
}

describe('TCP', () => {
  const accepted = segment('b', syn | ack, 499, 100);

  it('is reassembled from a lossy network, however the captures interleave', async () => {
    const firstSeq = fc.oneof(fc.nat(), fc.integer({ min: 2 ** 32 - 40, max: 2 ** 32 - 1 }));
    const text = fc.string({ maxLength: 60, size: 'max' });
    const texts = fc.array(fc.record({ a: text, b: text }), { minLength: 1, maxLength: 3 });
    const choices = fc.iterator(fc.noBias(fc.nat()), { minLength: Infinity });
    const property = fc.property(
      texts,
      fc.record({ a: firstSeq, b: firstSeq }),
      choices,
      (all, seqs, numbers) => {
        const choose = (count: number): number => (numbers.next().value as number) % count;
        const packets = conversation(all, seqs, choose);
        const captures = new Captures();
        const reported = { a: 0, b: 0 };
        const events: TrafficEvent[] = [];
        while (Math.min(reported.a, reported.b) < packets.length) {
          const node = choose(2) === 0 ? 'a' : 'b';
          for (let left = choose(20); left > 0; left--) {
            const packet = packets[reported[node]];
            if (packet?.from === node) captures.send(node, reported[node], packet.bytes);
            reported[node]++;
          }
          captures.checkpoint(reported[node], [node]);
          events.push(...captures.recording.take());
        }
        expect(events).toEqual(record(packets));
        expect(streamsOf(events)).toEqual(
          all.flatMap(({ a, b }) => [
            { from: 'a', to: 'b', text: a, isClosed: true },
            { from: 'b', to: 'a', text: b, isClosed: true },
          ]),
        );
        // After each packet, exactly those bytes are delivered that could have arrived.
        const count = 1 + choose(packets.length);
        const delivered = streamsOf(record(packets.slice(0, count))).map((stream) => stream.text);
        expect(delivered.join('').length).toBe(packets[count - 1]?.readableBytes);
      },
    );
    await fc.assert(property, seeded);
  });

  it.each([
    [499, 899, ['', '', 'hi', 'ho']],
    [899, 499, ['hi', 'ho', '', '']],
  ])('follows the caller when a restarted callee answers one SYN twice (%i, %i)', (first, second, texts) => {
    const answers = [first, second].map((seq) => segment('b', syn | ack, seq, 100));
    const events = record([...answers, segment('b', ack, 900, 100, 'ho'), segment('a', ack, 100, 900, 'hi')]);
    expect(streamsOf(events).map(({ text }) => text)).toEqual(texts);
  });

  it('reads on after a reset, and closes the streams only if they stay silent', () => {
    const [reset, other] = [segment('b', rst, 500, 0), segment('a', syn, 7000, 0)];
    const steps = [accepted, reset, segment('b', ack, 500, 100, 'late'), 200, other];
    expect(streamsOf(record(steps))[1]).toMatchObject({ text: 'late', isClosed: false });
    expect(streamsOf(record([...steps, reset, 200, other]))[1]?.isClosed).toBe(true);
  });

  it.each([
    ['a missed handshake', [segment('a', ack, 100, 500, 'x')]],
    ['a reply to missed bytes', [accepted, segment('b', ack, 500, 101, 'x')]],
    ['data behind a FIN', [accepted, segment('a', ack | fin, 100, 500), segment('a', ack, 100, 500, 'x')]],
    ['data in a SYN', [segment('a', syn, 99, 0, 'x')]],
    ['a truncated header', [{ ...accepted, bytes: accepted.bytes.subarray(0, 25) }]],
  ])('ends with a gap at %s', (_, packets) => {
    const kinds = record([...packets, accepted, segment('b', ack, 500, 100, 'y')]).map(({ kind }) => kind);
    expect(kinds.filter((kind) => kind !== 'open' && kind !== 'close')).toEqual(['gap']);
  });

  it('counts the bytes behind a hole against the limit, but not those that were taken', () => {
    const data = Array.from({ length: 20 }, (_, i) => segment('a', ack, 100 + 50 * i, 500, 'x'.repeat(50)));
    expect(record([accepted, ...data], new Captures(['a', 'b'], 500))).not.toContain(overflow);
    expect(record([accepted, ...data.slice(1)], new Captures(['a', 'b'], 500)).at(-1)).toBe(overflow);
  });
});

describe('UDP', () => {
  const text = 'a datagram in several fragments';
  const datagrams = (steps: readonly (Packet | number)[]): string[] =>
    record(steps).flatMap((event) =>
      event.kind === 'send-datagram' ? `${event.to}: ${event.bytes.toString()}` : [],
    );

  it('is reported once all fragments have left, in any order', async () => {
    const all = udpFragments(text);
    const property = fc.property(fc.shuffledSubarray(all, { minLength: all.length - 1 }), (some) => {
      expect(datagrams([...some.slice(0, 2), ...some])).toEqual(
        some.length === all.length ? [`b: ${text}`] : [],
      );
    });
    await fc.assert(property, seeded);
  });

  it('does not mix in an old fragment with the same ID', () => {
    const strays = udpFragments(text.toUpperCase()).slice(1);
    expect(datagrams([...strays, 70, ...udpFragments(text)])).toEqual([`b: ${text}`]);
  });

  it.each([
    [1, 'gap'],
    [4, 'deliver-datagram'],
  ])('%i s after a restart behind a queue of 1.5 s, ends with %s', (seconds, kind) => {
    const captures = new Captures();
    captures.recording.addStart('a', 0, { maxQueueMs: 1500 });
    expect(record([seconds, ...udpFragments(text)], captures).at(-1)?.kind).toBe(kind);
  });

  it('leaves out a fragmented probe', () => {
    expect(datagrams(udpFragments(text, probePort))).toEqual([]);
  });

  it('sends a broadcast to the other nodes', () => {
    expect(datagrams(udpFragments(text, 9000, 255))).toEqual([`b: ${text}`]);
  });
});

it('ends where the shortest capture does', () => {
  const captures = new Captures();
  const { recording } = captures;
  for (const time of [10, 30]) recording.addStart('a', time, { maxQueueMs: 0 });
  captures.checkpoint(40, ['a']);
  captures.checkpoint(20, ['b']);
  recording.end(overflow);
  captures.checkpoint(40, ['b']);
  expect(recording.take()).toMatchObject([{ kind: 'start' }, overflow]);
});

it.each([0.9996, 1, 1.0004])(
  'converts times to slightly earlier ones if the engine runs at %d times the speed',
  (rate) => {
    const clock = new EngineClock();
    const onEngine = (time: number): number => 5e12 + time * rate;
    for (let second = 1; second < 100; second++) {
      const now = second * nanosPerSecond;
      const latency = second % 3 === 1 ? 1e5 : 2e8;
      clock.addSample(now - latency, onEngine(now), now + latency);
      const eventTime = now - 5e8;
      const error = eventTime - clock.convert(onEngine(eventTime));
      expect(error).toBeGreaterThanOrEqual(0);
      expect(error).toBeLessThan(2e6);
    }
  },
);

it('does not run ahead with an engine whose clock is much too fast', () => {
  const clock = new EngineClock();
  for (let now = nanosPerSecond; now < 100 * nanosPerSecond; now += nanosPerSecond) {
    clock.addSample(now - 1e5, now * 1.05, now + 1e5);
    expect(clock.convert(now * 1.05)).toBe(now - 1e5);
  }
});
