import { expect, test } from 'vitest';
import { Stream } from '../core/random.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { pipe } from './generator.ts';
import { concat, phases } from './order.ts';
import { any } from './parallel.ts';
import { invocations, lines, perfect, simulate } from './simulate.ts';
import { repeat } from './sources.ts';
import { onClients, onNemesis } from './threads.ts';
import { delay, sleep, stagger, timeLimit } from './timing.ts';

const read = { f: 'read' };

test('delay leaves equal gaps between the calls of all threads', () => {
  const plan = pipe(repeat(read, 4), delay(1), onClients);
  expect(perfect(plan, { threads: 3 }).map((op) => op.time)).toEqual([
    0, 10, 1_000_000, 1_000_010, 2_000_000, 2_000_010, 3_000_000, 3_000_010,
  ]);
});

test('stagger leaves random gaps of 0 to twice the mean, the same for the same stream', () => {
  const plan = pipe(repeat(read, 4), stagger(1, Stream.of(1)), onClients);
  expect(lines(invocations(perfect(plan)))).toEqual([
    '0 p0 invoke read',
    '1151835 p0 invoke read',
    '2898149 p1 invoke read',
    '4338487 p1 invoke read',
  ]);
});

test('the rate applies to all threads together, and its mean is accurate to 5%', () => {
  for (const threads of [1, 10]) {
    const plan = pipe(repeat(read), stagger(5, Stream.of(threads)), onClients);
    const ops = invocations(perfect(plan, { threads, maxTimeMs: 60_000, maxOps: Infinity }));
    const gaps = ops.slice(1).map((op, i) => op.time - (ops[i]?.time ?? 0));
    expect(ops.length / 60, `${threads} threads`).toBeGreaterThan(190);
    expect(ops.length / 60, `${threads} threads`).toBeLessThan(210);
    expect(Math.max(...gaps)).toBeLessThanOrEqual(10 * nanosPerMs);
    expect(Math.max(...gaps)).toBeGreaterThan(9.9 * nanosPerMs);
    expect(Math.min(...gaps)).toBeLessThan(0.1 * nanosPerMs);
  }
});

test('catches up after a short delay', () => {
  const plan = pipe(repeat(read, 5), delay(10), onClients);
  const ops = simulate(plan, {
    threads: 1,
    reply: (_, turn) => ({ afterNanos: turn === 0 ? 25 * nanosPerMs : 10, outcome: { type: 'ok' } }),
  });
  expect(invocations(ops).map((op) => op.time)).toEqual([0, 25_000_000, 25_000_010, 30_000_000, 40_000_000]);
});

test('no burst follows a long outage', () => {
  const plan = pipe(repeat(read), delay(10), onClients);
  const ops = simulate(plan, {
    threads: 1,
    maxTimeMs: 6000,
    reply: (_, turn) => ({ afterNanos: turn === 0 ? 5000 * nanosPerMs : 10, outcome: { type: 'ok' } }),
  });
  const after = invocations(ops).filter((op) => op.time >= 5000 * nanosPerMs);
  expect(after.length).toBeLessThanOrEqual(111);
  expect(after.length).toBeGreaterThan(105);
});

test('sleep delays the generators after it', () => {
  const plan = pipe(concat(repeat(read, 1), sleep(5), repeat(read, 1)), onClients);
  expect(lines(perfect(plan))).toEqual([
    '0 p0 invoke read',
    '10 p0 ok read',
    '5000000 p0 invoke read',
    '5000010 p0 ok read',
  ]);
});

test('timeLimit counts from the first call', () => {
  const plan = pipe(concat(sleep(3000), repeat(read)), delay(1), timeLimit(2), onClients);
  expect(lines(invocations(perfect(plan)))).toEqual([
    '3000000000 p0 invoke read',
    '3001000000 p0 invoke read',
  ]);
});

test('an event does not restart a sleep', () => {
  const script = pipe(phases(repeat({ f: 'start' }, 1), sleep(20), repeat({ f: 'stop' }, 1)), onNemesis);
  const traffic = pipe(repeat(read, 3), delay(15), onClients);
  for (const plan of [any(script, traffic), any(any(script, traffic))]) {
    const ops = simulate(plan, {
      reply: (op) => ({ afterNanos: op.f === 'read' ? 5 * nanosPerMs : 10, outcome: { type: 'ok' } }),
    });
    const nemesis = invocations(ops).filter((op) => op.process === 'nemesis');
    expect(lines(nemesis)).toEqual(['0 nemesis invoke start', '20000010 nemesis invoke stop']);
  }
});
