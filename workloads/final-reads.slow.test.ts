import { expect, it } from 'vitest';
import { pipe, wrapper } from '../harness/generator/generator.ts';
import { informed } from '../harness/generator/order.ts';
import { simulate } from '../harness/generator/simulate.ts';
import { none, sequence } from '../harness/generator/sources.ts';
import { eachThread, onClients, onNemesis } from '../harness/generator/threads.ts';
import { readsOnEachNode } from './final-reads.ts';

const withNodes = wrapper(undefined, {
  next: (self, context) => self.pass(self.inner.next(context)),
  update: (self, context, op) => self.around(self.inner.update(context, { ...op, node: `n${op.process}` })),
});

/** Adds one element, and says how the final reads of two nodes end, with a final timeout of 30 s. */
function endWith(
  shows: (node: number, seconds: number) => boolean,
  allowsStale = false,
  callsPerSecond?: number,
) {
  let seconds = 0;
  const counted = callsPerSecond !== undefined && { systemCalls: () => seconds * callsPerSecond };
  const read = { f: 'read', key: 's' };
  const { finalGenerator = none, finalTimeLimit } = readsOnEachNode(
    { nodes: 2, concurrency: 2, allowsStale, ...counted },
    { firstRound: eachThread(sequence([read])), writes: ['add'], readsOf: (keys) => keys.map(() => read) },
  );
  const limit = finalTimeLimit!(() => 30_000, onNemesis(sequence([{ f: 'timeout' }])));
  const add = onClients(sequence([{ f: 'add', key: 's', value: 1 }]));
  const ops = simulate(informed(add, pipe(finalGenerator, onClients, limit, withNodes)), {
    reply({ f, process, time }) {
      seconds = time / 1e9;
      const value = shows(Number(process), seconds) ? [1] : [];
      return { afterNanos: 10, outcome: { type: 'ok', ...(f === 'read' && { value }) } };
    },
  });
  // The pauses grow, so even a day takes few reads.
  expect(ops.length).toBeLessThan(1000);
  const last = ops.at(-1)!;
  return last.f === 'timeout' ? `timeout after ${Math.round(last.time / 1e9)} s` : 'complete';
}

const syncsAfter = (delay: number) => (node: number, seconds: number) => node === 0 || seconds >= delay;

it.each([
  [100, 'complete'],
  [Infinity, 'timeout after 120 s'],
])('a replica that syncs after %d s in real time: %s', (delay, end) => {
  expect(endWith(syncsAfter(delay))).toBe(end);
});

it('waits no longer for a write that no node has', () => {
  expect(endWith(() => false)).toBe('timeout after 30 s');
});

it('waits longer for nodes that are all behind where stale reads are allowed', () => {
  expect(endWith((_, seconds) => seconds >= 50, true)).toBe('complete');
});

it.each([
  [900, 100, /^complete$/],
  [20 * 3600, 1, /^complete$/],
  [Infinity, 1, /^timeout after 86400 s$/],
  [540, 1_000, /^complete$/],
  [Infinity, 100, /^timeout after 6[0-6]\d\d s$/],
  [Infinity, 4_000, /^timeout after 600 s$/],
  [Infinity, 100_000, /^timeout after 30 s$/],
])('a simulated replica that syncs after %d s, at %d system calls a second: %s', (delay, calls, end) => {
  expect(endWith(syncsAfter(delay), false, calls)).toMatch(end);
});

it('spends cheap time on nodes that are all behind only where stale reads are allowed', () => {
  expect(endWith((_, seconds) => seconds >= 900, true, 1)).toBe('complete');
  expect(endWith((_, seconds) => seconds >= 900, false, 1)).toBe('timeout after 30 s');
});
