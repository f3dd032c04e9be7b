import { expect, it } from 'vitest';
import { faultCalls } from '../../../checkers/faults/fault-spans.ts';
import { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { Stream } from '../../core/random.ts';
import type { Context } from '../../generator/generator.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { faultSchedule } from '../fault-schedule.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { never } from '../testdata/fake-cluster.ts';
import { BackgroundCalls } from './background-call.ts';

const applied = { status: 'applied', evidence: {} } as const;

function slowCalls() {
  const made: string[] = [];
  const ends: (() => void)[] = [];
  const calls = new BackgroundCalls(({ f, value }, signal, release) => {
    made.push(f);
    if (value === 'refused') return Promise.resolve({ status: 'skipped', evidence: {} });
    release?.();
    return new Promise((resolve) => {
      ends.push(() => resolve(applied));
      signal.addEventListener('abort', () => resolve({ status: 'skipped', evidence: {} }));
    });
  }, new Set());
  return { calls, made, end: () => ends.shift()?.() };
}

it('returns from the beginning of a call at once, and has its outcome later', async () => {
  const { calls, made, end } = slowCalls();
  expect(await calls.invoke({ f: 'begin-shrink' }, never)).toMatchObject({ evidence: { underway: true } });
  end();
  expect(await calls.invoke({ f: 'shrink' }, never)).toEqual(applied);
  expect(made).toEqual(['shrink']);
});

it('does not report a call as underway if it sent no request', async () => {
  const begun = await slowCalls().calls.invoke({ f: 'begin-shrink', value: 'refused' }, never);
  expect(begun).toMatchObject({ status: 'skipped', evidence: { underway: false } });
});

it('makes no other call before the one in the background has ended', async () => {
  const { calls, made, end } = slowCalls();
  await calls.invoke({ f: 'begin-shrink' }, never);
  const grown = calls.invoke({ f: 'grow', value: 'refused' }, never);
  await new Promise(setImmediate);
  expect(made).toEqual(['shrink']);
  end();
  await grown;
  expect(made).toEqual(['shrink', 'grow']);
});

it('aborts the call when it is stopped', async () => {
  const { calls } = slowCalls();
  await calls.invoke({ f: 'begin-shrink' }, never);
  await calls.stop();
  expect(await calls.invoke({ f: 'shrink' }, never)).toMatchObject({ status: 'skipped' });
});

it('counts as one call in a history, from its beginning to its outcome or the end', () => {
  const steps = ['begin-shrink', 'kill', 'shrink', 'begin-grow', 'start'];
  const history = History.of(
    steps.flatMap((f, time) => [
      { process: 'nemesis', f, time, type: 'invoke' },
      {
        process: 'nemesis',
        f,
        time,
        type: 'info',
        value: { ...applied, evidence: f.startsWith('begin-') ? { underway: true } : {} },
      },
    ]),
  );
  expect(
    faultCalls(history).map(
      ({ f, index, completion, outcome }) => `${f} ${index}-${completion} ${outcome.status}`,
    ),
  ).toEqual(['kill 2-3 applied', 'shrink 0-5 applied', 'start 8-9 applied', 'grow 6-9 skipped']);
});

type Mode = 'waits' | 'strikes' | 'restarts';
type Event = readonly [f: string, evidence: FaultOutcome['evidence']];

/** The first call of a kill schedule with an interval of 10 minutes that has seen these events at time 0. */
function firstKill(seed: number, duringChanges: Mode, events: readonly Event[]) {
  let schedule = faultSchedule({
    injections: [{ call: { f: 'kill', value: 'one' }, weight: 1 }],
    heal: { f: 'start' },
    stream: Stream.of(seed),
    intervalMs: 600_000,
    strikeShare: 1 / 2,
    duringChanges,
  });
  for (const [f, evidence] of [['phase', {}] as const, ...events])
    schedule = schedule.update({} as Context, {
      index: 0,
      time: 0,
      process: 'nemesis',
      type: 'info',
      f,
      value: { status: 'applied', evidence },
    });
  return invocations(simulate(schedule, { maxOps: 1 }))[0] as Op;
}

const seeds = Array.from({ length: 40 }, (_, seed) => seed + 1);
const countOf = (holds: (seed: number) => boolean) => seeds.filter(holds).length;
const begun: Event = ['begin-shrink', { underway: true }];

it('draws other faults into the change', () => {
  const isEarly = (events: Event[]) => (seed: number) => firstKill(seed, 'strikes', events).time <= 1e9;
  expect(countOf(isEarly([]))).toBeLessThan(2);
  expect(countOf(isEarly([begun]))).toBeGreaterThan(12);
});

it('holds back the faults that cannot run beside it', () => {
  expect(firstKill(1, 'waits', [begun, ['shrink', {}]]).f).toBe('kill');
  expect(() => firstKill(1, 'waits', [begun])).toThrow(/wait/);
});

it('postpones other faults while a change needs a calm cluster', () => {
  const isLate = (events: Event[]) => (seed: number) => firstKill(seed, 'strikes', events).time >= 300e9;
  expect(countOf(isLate([]))).toBeLessThan(30);
  expect(countOf(isLate([['shrink', { awaitsCalm: true }]]))).toBe(seeds.length);
});

it('has most nodes restarted after they rejoin, unless the fault has other targets', () => {
  const hits = (mode: Mode) => (seed: number) =>
    JSON.stringify(firstKill(seed, mode, [['grow', { rejoined: ['n2'] }]]).value) === '["n2"]';
  expect(countOf(hits('restarts'))).toBeGreaterThan(20);
  expect(countOf(hits('strikes'))).toBe(0);
});

it('restarts a node within a second of its rejoin', () => {
  const kills = seeds.map((seed) => firstKill(seed, 'restarts', [['grow', { rejoined: ['n2'] }]]));
  expect(new Set(kills.filter(({ value }) => value !== 'one').map(({ time }) => time <= 1e9))).toEqual(
    new Set([true]),
  );
});

it('injects nothing while a change that faults have hindered is tried again', () => {
  const retry: Event[] = [['shrink', { awaitsCalm: true }], begun];
  expect(() => firstKill(1, 'strikes', retry)).toThrow(/wait/);
  expect(firstKill(1, 'strikes', [...retry, ['shrink', {}]]).f).toBe('kill');
});
