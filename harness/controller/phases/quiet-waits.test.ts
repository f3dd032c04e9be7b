import { expect, it } from 'vitest';
import type { Op, Outcome } from '../../../checkers/history/operation.ts';
import { nanosPerMs, nanosPerSecond } from '../../core/time/clock.ts';
import { pipe } from '../../generator/generator.ts';
import { any } from '../../generator/parallel.ts';
import { script } from '../../generator/script.fixture.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { fromFunction } from '../../generator/sources.ts';
import { onClients } from '../../generator/threads.ts';
import { delay } from '../../generator/timing.ts';
import { quietInWaits } from './quiet-waits.ts';

/** Of 100 a second. A fault lasts from 1 s to 11 s, and reads always succeed. */
function callsInSeconds(writesResumeAt: number, seconds: readonly number[]): readonly number[] {
  const calls = [
    [0, { f: 'phase', value: 'main' }],
    [1, { f: 'kill' }],
    [11, { f: 'start' }],
  ] as const;
  const nemesis = script(
    calls.map(([second, call]) => ({ time: second * nanosPerSecond, thread: 'nemesis', call })),
  );
  const workload = fromFunction((n) => (n % 2 === 0 ? { f: 'read' } : { f: 'write', value: n }));
  const clients = pipe(workload, onClients, delay(10), quietInWaits({ nodes: ['n1'], writes: ['write'] }));
  const outcomeOf = ({ process, f, time }: Op): Outcome => {
    if (process === 'nemesis') return { type: 'ok', value: { status: 'applied' } };
    return { type: f === 'read' || time >= writesResumeAt * nanosPerSecond ? 'ok' : 'info' };
  };
  const reply = (op: Op) => ({ afterNanos: nanosPerMs, outcome: outcomeOf(op) });
  const ops = invocations(simulate(any(nemesis, clients), { reply, maxOps: Infinity, maxTimeMs: 13_000 }));
  return seconds.map(
    (second) => ops.filter(({ time }) => Math.floor(time / nanosPerSecond) === second).length,
  );
}

it('slows clients down after an ordinary election, until the heal', () => {
  const [early, late, healed] = callsInSeconds(Infinity, [2, 10, 12]);
  expect([early, healed]).toEqual([100, 100]);
  expect(late).toBeGreaterThan(8);
  expect(late).toBeLessThan(13);
});

it('returns to the full rate once a write succeeds', () => {
  expect(callsInSeconds(8, [10])).toEqual([100]);
});
