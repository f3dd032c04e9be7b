import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { Stream } from '../../core/random.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { pipe } from '../../generator/generator.ts';
import { any } from '../../generator/parallel.ts';
import { script } from '../../generator/script.fixture.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { fromFunction } from '../../generator/sources.ts';
import { onClients } from '../../generator/threads.ts';
import { pacedByStorms } from './storm-clients.ts';

/** A workload that writes 50 new keys a second. A storm lasts from 1 s to 9 s, and has a burst at 5 s. */
function callsWith(clients: string): (fromMs: number, toMs: number) => readonly Op[] {
  const faults = [
    { f: 'start-storm', value: { electionMs: 1_000, clients } },
    { f: 'burst', value: { node: 'n2', writes: 2, probes: true } },
    { f: 'stop-storm' },
  ];
  const nemesis = script(
    faults.map((call, i) => ({ time: (1_000 + 4_000 * i) * nanosPerMs, thread: 'nemesis', call })),
  );
  const paced = pacedByStorms({
    rate: 50,
    nodes: ['n1', 'n2', 'n3'],
    servers: ['n1', 'n2', 'n3'],
    readOf: (key) => ({ f: 'read', key }),
    stream: Stream.of(1),
  });
  const writes = fromFunction((n) => ({ f: 'write', key: `k${n}`, value: n }));
  const ops = simulate(any(nemesis, pipe(writes, onClients, paced)), { threads: 12, maxTimeMs: 11_000 });
  const calls = invocations(ops).filter(({ process }) => process !== 'nemesis');
  return (fromMs, toMs) =>
    calls.filter(({ time }) => time >= fromMs * nanosPerMs && time < toMs * nanosPerMs);
}

it("reads the last key on a burst's node, writes there, and then reads the new key on all nodes", () => {
  const between = callsWith('idle');
  const last = between(0, 5_000).at(-1);
  const burst = between(5_000, 5_100).map(({ process, f, key }) => [f, key, `n${(Number(process) % 3) + 1}`]);
  expect(burst.slice(0, 3)).toEqual([
    ['read', last?.key, 'n2'],
    ['write', expect.anything(), 'n2'],
    ['write', expect.anything(), 'n2'],
  ]);
  expect(new Set(burst.slice(3).map(([f, , node]) => `${f} ${node}`))).toEqual(
    new Set(['read n1', 'read n2', 'read n3']),
  );
});

it('is almost idle in such a storm, and returns to its rate afterwards', () => {
  const between = callsWith('idle');
  expect(between(1_000, 9_000).length).toBeLessThan(25);
  expect(between(9_000, 11_000).length).toBeGreaterThan(80);
});

it('only reads in such a storm', () => {
  expect(new Set(callsWith('reads')(1_001, 5_000).map(({ f }) => f))).toEqual(new Set(['read']));
});

it('makes about eight calls for each election, in bursts', () => {
  const calls = callsWith('bursts')(1_000, 9_000);
  expect(calls.length).toBeGreaterThan(36);
  expect(calls.length).toBeLessThan(110);
  expect(new Set(calls.map(({ time }) => Math.floor(time / nanosPerMs))).size).toBeLessThan(calls.length / 3);
});
