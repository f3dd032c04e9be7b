import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { Stream } from '../../core/random.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { flipFlop } from '../../generator/order.ts';
import { type Reply, simulate } from '../../generator/simulate.ts';
import { repeat } from '../../generator/sources.ts';
import { onNemesis } from '../../generator/threads.ts';
import { runPhases } from './phases.ts';

/** When the main, recovery and final phases start, in a run with 20 ms for each phase and a fault that is never healed. */
function phaseStarts(succeeds: (f: string, ms: number) => boolean, overtimeMs = 100): readonly number[] {
  const reply = ({ process, f, time }: Op): Reply => {
    if (process === 'nemesis')
      return { afterNanos: 0, outcome: { type: 'ok', value: { status: 'applied' } } };
    return { afterNanos: 10, outcome: { type: succeeds(f, time / nanosPerMs) ? 'ok' : 'info' } };
  };
  const plan = runPhases({
    workload: {
      name: 'register',
      generator: flipFlop(repeat({ f: 'read' }), repeat({ f: 'write' })),
      checker: { checker: 'linearizable', model: 'register' },
      required: ['read', 'write'],
      progressCalls: ['write'],
    },
    nodes: ['n1'],
    faults: [],
    executor: {
      generator: onNemesis(repeat({ f: 'harm' }, 1)),
      replaces: 'timed faults',
      holdsWorkload: () => false,
      keys: () => [],
    },
    rate: 1_000,
    warmUpMs: 20,
    timeLimitMs: 40,
    calmMs: 20,
    finalMs: 0,
    overtimeMs,
    stream: Stream.of(1),
  });
  const marks = simulate(plan, { reply }).filter(({ f, type }) => f === 'phase' && type === 'invoke');
  return marks.slice(1).map(({ time }) => 10 * Math.round(time / nanosPerMs / 10));
}

it.each<[string, (f: string, ms: number) => boolean, readonly number[]]>([
  ['that works is not extended', () => true, [20, 40, 60]],
  ['that starts late gets a longer warm-up', (f, ms) => f === 'read' || ms > 48, [50, 70, 90]],
  ['keeps its fault until a write succeeds', (f, ms) => f === 'read' || ms < 19 || ms > 88, [20, 90, 110]],
  ['that recovers late is waited for', (f, ms) => f === 'write' || ms < 30 || ms > 98, [20, 40, 100]],
  ['that never recovers is given up on', (_, ms) => ms < 19, [20, 140, 260]],
  ['that never works is waited for only once', () => false, [120, 140, 160]],
])('a store %s', (_, succeeds, starts) => {
  expect(phaseStarts(succeeds)).toEqual(starts);
});

it('without overtime, phases end on time', () => {
  expect(phaseStarts(() => false, 0)).toEqual([20, 40, 60]);
});
