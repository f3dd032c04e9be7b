import { expect, it } from 'vitest';
import { Stream } from '../../core/random.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { simulate } from '../../generator/simulate.ts';
import { repeat } from '../../generator/sources.ts';
import { faultSchedule } from '../../nemesis/fault-schedule.ts';
import type { Fault } from '../../nemesis/nemesis.ts';
import { runPhases } from './phases.ts';

const faults = ['partition', 'clock', 'kill'].map((name) => ({
  name,
  band: { name, from: [name], to: [`heal-${name}`], colour: 'red' },
  generator: faultSchedule({
    injections: [{ call: { f: name }, weight: 1 }],
    heal: { f: `heal-${name}` },
    stream: Stream.of(1).fork(name),
    intervalMs: 10,
  }),
  recovery: repeat({ f: 'recover' }, 0),
}));

/** The nemesis's calls in a main phase of 100 ms, and when that phase ended. */
function mainPhase(callMs: number, { skipped = '', isAdded = true } = {}) {
  const plan = runPhases({
    workload: {
      name: 'register',
      generator: repeat({ f: 'read' }),
      checker: { checker: 'linearizable', model: 'register' },
      required: ['read'],
    },
    nodes: ['n1'],
    faults: faults as unknown as Fault[],
    additions: isAdded ? ['late-faults'] : [],
    rate: 100,
    warmUpMs: 0,
    timeLimitMs: 100,
    calmMs: 0,
    finalMs: 0,
    stream: Stream.of(1),
  });
  const history = simulate(plan, {
    reply: ({ process, f }) => ({
      afterNanos: process === 'nemesis' && f !== 'phase' ? callMs * nanosPerMs : 10,
      outcome: { type: 'ok', value: { status: f === skipped ? 'skipped' : 'applied' } },
    }),
  }).filter(({ process, type }) => process === 'nemesis' && type === 'invoke');
  const end = history.findIndex(({ value }) => value === 'recovery');
  return {
    calls: history.slice(2, end).map(({ f }) => f),
    endMs: Math.round(history[end]!.time / nanosPerMs),
  };
}

it('ends on time if every fault has taken effect', () => {
  expect(mainPhase(0).endMs).toBe(100);
});

it('goes on for a fault that slow calls have kept from its turn', () => {
  const injected = (isAdded: boolean) =>
    mainPhase(55, { isAdded }).calls.filter((f) => !f.startsWith('heal-'));
  expect(injected(false)).toHaveLength(2);
  expect(injected(true).toSorted()).toEqual(['clock', 'kill', 'partition']);
});

it('leaves a late fault in force until its own heal', () => {
  const { calls, endMs } = mainPhase(34);
  expect(calls.at(-1)).toBe(`heal-${calls[2]}`);
  expect(endMs).toBeGreaterThan(150);
});

it('gives up on a fault that is always skipped, after the time limit again', () => {
  expect(mainPhase(0, { skipped: 'kill' }).endMs).toBe(200);
});
