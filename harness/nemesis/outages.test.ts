import { expect, it } from 'vitest';
import type { Op } from '../../checkers/history/operation.ts';
import { Stream } from '../core/random.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { type OpGenerator, pipe } from '../generator/generator.ts';
import { any } from '../generator/parallel.ts';
import { script } from '../generator/script.fixture.ts';
import { invocations, simulate } from '../generator/simulate.ts';
import { repeat } from '../generator/sources.ts';
import { onClients, onNemesis } from '../generator/threads.ts';
import { delay } from '../generator/timing.ts';
import { faultSchedule, injectionsOn } from './fault-schedule.ts';
import { type OutageOptions, outageSchedule, quietDuringOutages } from './outages.ts';
import { faultBands } from './registry.ts';

const bands = faultBands(['kill', 'pause']);
const stream = Stream.of(1);
const msOf = ({ time }: Op): number => time / nanosPerMs;

function callsOf(generator: OpGenerator, maxOps: number, skipped?: string): readonly Op[] {
  const reply = ({ f }: Op) =>
    ({
      afterNanos: 0,
      outcome: { type: 'ok', value: { status: f === skipped ? 'skipped' : 'applied' } },
    }) as const;
  return invocations(simulate(generator, { maxOps, reply }));
}

function faultCalls(options: Partial<OutageOptions> = {}, skipped?: string): readonly Op[] {
  const faults = bands.map((band) => {
    const [inject = '', heal = ''] = [...band.from, ...band.to];
    const calls = { injections: injectionsOn(inject, { one: 1 }), heal: { f: heal } };
    return { band, generator: faultSchedule({ ...calls, stream, intervalMs: 20, shortestWaitMs: 10 }) };
  });
  const schedule = outageSchedule(faults, { maxMs: 100_000, intervalMs: 1_000, stream, ...options });
  return callsOf(pipe(schedule, onNemesis), 40, skipped);
}

function lengthsOf(calls: readonly Op[]): readonly number[] {
  return calls.flatMap((heal, i) => (i % 2 === 1 ? msOf(heal) - msOf(calls[i - 1] as Op) : []));
}

it('faults take turns, and last from a fraction of a second up to the limit', () => {
  const calls = faultCalls();
  expect(calls.map(({ f }) => `${f} `).join('')).toMatch(
    /^((kill start pause resume ){10}|(pause resume kill start ){10})$/,
  );
  const magnitudes = lengthsOf(calls).map((ms) => Math.ceil(Math.log10(ms)));
  expect(new Set(magnitudes)).toEqual(new Set([3, 4, 5]));
  expect(Math.min(...lengthsOf(calls.slice(1)))).toBeGreaterThanOrEqual(1_000);
});

it('a fault that cannot be injected passes its turn on', () => {
  expect(
    faultCalls({}, 'kill')
      .map(({ f }) => f)
      .join(' '),
  ).toContain('kill pause resume kill pause resume');
});

it('some outages end just after a timeout that is neither a tick nor far away', () => {
  const plain = lengthsOf(faultCalls());
  const timed = lengthsOf(faultCalls({ pendingTimeoutsMs: () => [5, 700, 3_600_000] }));
  const extensions = timed.map((ms, i) => ms - (plain[i] ?? 0)).filter((ms) => ms !== 0);
  expect(extensions.length).toBeGreaterThan(3);
  expect(extensions.filter((ms) => ms <= 700 || ms > 720)).toEqual([]);
});

it('clients slow down during an outage, and return to their rate at its heal', () => {
  const faults = script([
    { time: 0, thread: 'nemesis', call: { f: 'kill' } },
    { time: 100_000 * nanosPerMs, thread: 'nemesis', call: { f: 'start' } },
  ]);
  const clients = pipe(repeat({ f: 'read' }), delay(100), onClients, quietDuringOutages(bands));
  const times = callsOf(any(faults, clients), 400).map(msOf);
  const count = (from: number, to: number): number => times.filter((ms) => ms > from && ms <= to).length;
  expect(count(0, 2_000)).toBe(20);
  expect(count(50_000, 99_999)).toBeCloseTo(17, -0.5);
  expect(count(100_000, 102_000)).toBe(20);
});

it('the gap after an outage is the interval and up to a quarter of the outage', () => {
  const calls = faultCalls();
  const lengths = lengthsOf(calls);
  const shares = lengthsOf(calls.slice(1)).map((gap, i) => (gap - 1_000) / (lengths[i] ?? 0));
  expect(Math.min(...shares)).toBeGreaterThanOrEqual(0);
  expect(Math.max(...shares)).toBeGreaterThan(0.2);
  expect(Math.max(...shares)).toBeLessThanOrEqual(0.25);
});

it('a skipped fault is followed by just the interval', () => {
  const calls = faultCalls({}, 'kill');
  const gaps = calls.flatMap((call, i) =>
    calls[i - 1]?.f === 'kill' ? msOf(call) - msOf(calls[i - 1] as Op) : [],
  );
  expect(new Set(gaps)).toEqual(new Set([1_000]));
});

it('half of the outages are in the top quarter of the logarithmic range', () => {
  const long = lengthsOf(faultCalls()).filter((ms) => ms > 100_000 / 1_000 ** (1 / 4));
  expect(long.length).toBeCloseTo(10, -0.5);
});

/** The original lengths of the outages that a single pending timeout extends. */
function extendedBy(timeoutMs: (lengthMs: number) => number): readonly number[] {
  const plain = lengthsOf(faultCalls());
  return plain.filter(
    (ms, i) => lengthsOf(faultCalls({ pendingTimeoutsMs: () => [timeoutMs(ms)] }))[i] !== ms,
  );
}

it('a timeout extends some outages, if it is at least 100 ms away', () => {
  expect(extendedBy(() => 99)).toEqual([]);
  expect(extendedBy(() => 100).length).toBeGreaterThan(5);
  expect(extendedBy(() => 100).length).toBeLessThan(15);
});

it('a timeout at most doubles an outage', () => {
  expect(extendedBy((ms) => ms)).not.toEqual([]);
  expect(extendedBy((ms) => ms + 1)).toEqual([]);
});

it('a timeout never extends an outage beyond the limit', () => {
  expect(extendedBy((ms) => 100_000 - ms - 20)).not.toEqual([]);
  expect(extendedBy((ms) => 100_000 - ms - 19)).toEqual([]);
});

it('the other faults go on when the schedule of one ends', () => {
  const faults = bands.map((band, i) => {
    const [inject = '', heal = ''] = [...band.from, ...band.to];
    const calls = i === 0 ? [inject, heal] : [inject, heal, inject, heal, inject, heal];
    return { band, generator: script(calls.map((f) => ({ time: 0, thread: 'nemesis', call: { f } }))) };
  });
  expect(callsOf(outageSchedule(faults, { maxMs: 1_000, intervalMs: 10, stream }), 40)).toHaveLength(8);
});

it('clients keep their rate if the fault was skipped', () => {
  const faults = script([{ time: 0, thread: 'nemesis', call: { f: 'kill' } }]);
  const clients = pipe(repeat({ f: 'read' }), delay(100), onClients, quietDuringOutages(bands));
  expect(Math.max(...callsOf(any(faults, clients), 100, 'kill').map(msOf))).toBeLessThanOrEqual(10_000);
});
