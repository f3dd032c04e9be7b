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

/** A workload that writes 50 new keys a second. A storm lasts from 1 s to 9 s, and strikes at 5 s. */
function callsWith(clients: string): (fromMs: number, toMs: number) => readonly Op[] {
  const faults = [
    { f: 'start-storm', value: { electionMs: 1_000, clients } },
    { f: 'pause' },
    { f: 'stop-storm' },
  ];
  const nemesis = script(
    faults.map((call, i) => ({ time: (1_000 + 4_000 * i) * nanosPerMs, thread: 'nemesis', call })),
  );
  const paced = pacedByStorms({
    rate: 50,
    nodes: ['n1', 'n2', 'n3'],
    nodeCount: 3,
    readOf: (key) => ({ f: 'read', key }),
    stream: Stream.of(1),
  });
  const writes = fromFunction((n) => ({ f: 'write', key: `k${n}`, value: n }));
  const ops = simulate(any(nemesis, pipe(writes, onClients, paced)), { threads: 12, maxTimeMs: 11_000 });
  const calls = invocations(ops).filter(({ process }) => process !== 'nemesis');
  return (fromMs, toMs) =>
    calls.filter(({ time }) => time >= fromMs * nanosPerMs && time < toMs * nanosPerMs);
}

it('reads the key last written on every node at a strike, and again after the next write', () => {
  const between = callsWith('steady');
  const before = between(0, 5_000);
  const reads = between(0, 11_000).filter(({ f }) => f === 'read');
  expect(reads.map(({ process, key }) => `${key} on ${Number(process) % 3}`).toSorted()).toEqual(
    [before.length - 1, before.length].flatMap((n) => [0, 1, 2].map((node) => `k${n} on ${node}`)),
  );
  expect(reads[0]?.time).toBe(5_000 * nanosPerMs);
});

it('is almost idle in such a storm, and returns to its rate afterwards', () => {
  const between = callsWith('idle');
  expect(between(1_000, 9_000).length).toBeLessThan(25);
  expect(between(9_000, 11_000).length).toBeGreaterThan(80);
});

it('only reads in such a storm', () => {
  expect(new Set(callsWith('reads')(1_001, 9_000).map(({ f }) => f))).toEqual(new Set(['read']));
});

it('keeps its mean rate in bursts', () => {
  const calls = callsWith('bursts')(1_000, 9_000);
  expect(calls.length).toBeGreaterThan(300);
  expect(calls.length).toBeLessThan(520);
  expect(new Set(calls.map(({ time }) => Math.floor(time / nanosPerMs))).size).toBeLessThan(calls.length / 8);
});
