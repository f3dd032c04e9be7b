import { expect, test } from 'vitest';
import { UsageError } from '../core/errors.ts';
import { Stream } from '../core/random.ts';
import { type OpGenerator, pipe, rewrap } from './generator.ts';
import { any } from './parallel.ts';
import { imperfect, invocations, lines, perfect, quick } from './simulate.ts';
import { repeat, sequence } from './sources.ts';
import { eachThread, onClients, onNemesis, onThreads, reserve } from './threads.ts';
import { delay } from './timing.ts';

const read = { f: 'read' };
const write = { f: 'write' };

test('onClients and onNemesis separate the calls', () => {
  const plan = any(pipe(repeat({ f: 'kill' }, 100), onNemesis), pipe(repeat(read, 100), onClients));
  const ops = imperfect(plan, { threads: 3 });
  expect(ops).toHaveLength(400);
  for (const op of ops) expect(op.f).toBe(op.process === 'nemesis' ? 'kill' : 'read');
});

test('onThreads passes only the events of its threads', () => {
  const heard = new Set<unknown>();
  const listening: OpGenerator = {
    next: (context) => rewrap(repeat(read).next(context), () => listening),
    update: (context, event) => {
      heard.add(event.process);
      expect(context.threads).toEqual([1]);
      return listening;
    },
  };
  quick(
    any(
      pipe(
        listening,
        onThreads((thread) => thread === 1),
      ),
      repeat(write),
    ),
    { threads: 3, maxOps: 50 },
  );
  expect([...heard]).toEqual([1]);
});

test('a generator that waits is asked again at its time, or after an event on its threads', () => {
  const asked: number[] = [];
  const waiting: OpGenerator = {
    next({ time }) {
      asked.push(time);
      return { kind: 'pending', rest: waiting, until: 1_000_000 };
    },
    update: () => waiting,
  };
  const events = pipe(repeat(read, 10), delay(0.3), onClients);
  const isOne = (thread: unknown) => thread === 1;
  quick(any(pipe(waiting, onNemesis), events), { maxTimeMs: 2, maxOps: 8 });
  expect(asked.filter((time) => time < 1_000_000)).toEqual([0]);
  expect(asked.some((time) => time >= 1_000_000)).toBe(true);
  asked.length = 0;
  const ops = quick(any(pipe(waiting, onThreads(isOne)), events), { maxTimeMs: 0.9, maxOps: 8 });
  const own = new Set(ops.filter(({ process }) => isOne(process)).map(({ time }) => time));
  expect(own.size).toBeGreaterThan(0);
  expect(new Set(asked)).toEqual(new Set([0, ...own]));
});

test('eachThread runs a copy on each thread', () => {
  const plan = pipe(eachThread(sequence([write, read])), onClients);
  expect(lines(perfect(plan))).toEqual([
    '0 p0 invoke write',
    '0 p1 invoke write',
    '10 p0 ok write',
    '10 p1 ok write',
    '10 p0 invoke read',
    '10 p1 invoke read',
    '20 p0 ok read',
    '20 p1 ok read',
  ]);
});

test('reserve keeps each thread with its generator', () => {
  const plan = pipe(
    reserve(
      [
        [2, repeat(read, 300)],
        [1, repeat({ f: 'cas' }, 300)],
      ],
      repeat(write, 300),
    ),
    onClients,
  );
  const ops = imperfect(plan, { threads: 6 });
  expect(ops).toHaveLength(1800);
  for (const op of ops) {
    const thread = Number(op.process) % 6;
    expect(op.f).toBe(thread < 2 ? 'read' : thread < 3 ? 'cas' : 'write');
  }
});

test('under a common rate, reserved threads get calls in proportion to their number', () => {
  const plan = pipe(reserve([[2, repeat(read)]], repeat(write)), delay(1), onClients);
  const ops = invocations(perfect(plan, { threads: 10, maxOps: 2000 }));
  const reads = ops.filter((op) => op.f === 'read').length;
  expect(reads).toBeGreaterThan(320);
  expect(reads).toBeLessThan(480);
});

test('reserving more threads than exist is refused', () => {
  const plan = pipe(reserve([[5, repeat(read)]], repeat(write)), onClients);
  const refusal = thrownBy(() => perfect(plan, { threads: 3 }));
  expect(refusal.message).toContain('reserve: 5 threads are reserved (5), but only 3 exist');
  expect(refusal.cause).toBeInstanceOf(UsageError);
});

function thrownBy(act: () => unknown): Error {
  try {
    act();
  } catch (error) {
    return error as Error;
  }
  throw new Error('nothing was thrown');
}

test.each([1, 2, 3])('free threads are chosen uniformly (chi-square, seed %i)', (seed) => {
  const threads = 8;
  const calls = 10_000;
  const plan = pipe(repeat(read), delay(1), onClients);
  const ops = invocations(perfect(plan, { threads, maxOps: calls, stream: Stream.of(seed) }));
  const counts = Array.from(
    { length: threads },
    (_, thread) => ops.filter((op) => op.process === thread).length,
  );
  const expected = calls / threads;
  const chiSquare = counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
  // 7 degrees of freedom: 24.3 is exceeded once in a thousand.
  expect(chiSquare, `counts ${counts.join(' ')}`).toBeLessThan(24.3);
});
