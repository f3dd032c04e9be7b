import { describe, expect, it } from 'vitest';
import * as fc from '../../checkers/fast-check.fixture.ts';
import type { Op } from '../../checkers/history/operation.ts';
import { Stream } from '../core/random.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { type OpGenerator } from '../generator/generator.ts';
import { any } from '../generator/parallel.ts';
import { invocations, simulate } from '../generator/simulate.ts';
import { faultSchedule, scheduled } from './fault-schedule.ts';
import { FakeCluster } from './testdata/fake-cluster.ts';

const plan = (seed: number, name = 'kill', intervalMs = 10_000): OpGenerator =>
  faultSchedule({
    injections: [
      { call: { f: name, value: 'one' }, weight: 3 },
      { call: { f: name, value: 'all' }, weight: 1, breaksQuorum: true },
    ],
    heal: { f: `un${name}` },
    stream: Stream.of(seed).fork(name),
    intervalMs,
  });

/** Each call of the nemesis takes this long. */
const taking = (ms: number) => () => ({ afterNanos: ms * nanosPerMs, outcome: { type: 'info' } as const });

function calls(ops: readonly Op[]): string[] {
  return invocations(ops)
    .filter((op) => op.process === 'nemesis')
    .map((op) => `${op.time / nanosPerMs} ${op.f}${typeof op.value === 'string' ? ` ${op.value}` : ''}`);
}

describe('the schedule of a fault', () => {
  it('is the same for the same stream, times included', () => {
    const ops = simulate(plan(1), { maxOps: 6, reply: taking(100) });
    expect(calls(ops)).toMatchInlineSnapshot(`
      [
        "9071 kill one",
        "19142 unkill",
        "29063 kill one",
        "37825 unkill",
        "49679 kill one",
        "61922 unkill",
      ]
    `);
    expect(calls(simulate(plan(1), { maxOps: 6, reply: taking(100) }))).toEqual(calls(ops));
  });

  it('starts with the first injection for every seed', () => {
    for (let seed = 1; seed <= 20; seed++) {
      expect(calls(simulate(plan(seed), { maxOps: 2, reply: taking(100) }))[0]).toMatch(/ kill one$/);
    }
    const later = calls(simulate(plan(1), { maxOps: 400, reply: taking(100) }));
    expect(later.some((call) => call.endsWith('kill all'))).toBe(true);
  });

  it.each([
    ['a quick failover', { outageMs: 3_000 }, true, [0.5, 0.5, 0.5, 0.5, 1, 0.5]],
    ['a slow failover', { outageMs: 3_500 }, true, [1, 1, 1, 1, 1, 1]],
    ['no failover', {}, true, [1, 1, 1, 1, 1, 1]],
    ["a quick failover with the user's interval", { outageMs: 3_000 }, false, [1, 1, 1, 1, 1, 1]],
  ])('scales its holds and gaps after %s', (_, times, isIntervalDefault, factors) => {
    const options = {
      injections: [{ call: { f: 'kill' }, weight: 1 }],
      heal: { f: 'start' },
      intervalMs: 10_000,
    };
    const waitsOf = (more: object) => {
      const plan = faultSchedule({ ...options, ...more, stream: Stream.of(1) });
      const ops = invocations(simulate(plan, { maxOps: 7, reply: taking(0) }));
      return ops.slice(1).map(({ time }, i) => time - (ops[i]?.time ?? 0));
    };
    const plain = waitsOf({});
    const scaled = waitsOf({ isIntervalDefault, firstFailover: { tookMs: 5_000, ...times } });
    expect(scaled.map((wait, i) => Number((wait / (plain[i] ?? 0)).toFixed(2)))).toEqual(factors);
  });

  it('has waits of a range, where one is given', () => {
    const options = { injections: [{ call: { f: 'kill' }, weight: 1 }], heal: { f: 'start' } };
    const range = { intervalMs: 3_000, shortestWaitMs: 10 };
    const plan = faultSchedule({ ...options, ...range, stream: Stream.of(1) });
    const times = invocations(simulate(plan, { maxOps: 400, reply: taking(0) })).map(
      ({ time }) => time / nanosPerMs,
    );
    const waits = times.slice(1).map((time, i) => time - (times[i] ?? 0));
    expect(Math.min(...waits)).toBeGreaterThanOrEqual(10);
    expect(Math.min(...waits)).toBeLessThan(50);
    expect(Math.max(...waits)).toBeGreaterThan(2_500);
    expect(Math.max(...waits)).toBeLessThanOrEqual(3_000);
  });

  it('alternates between injecting and healing, however long the calls take', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.nat({ max: 40_000 }), (seed, slowMs) => {
        const fs = invocations(simulate(plan(seed), { maxOps: 20, reply: taking(slowMs) })).map((op) => op.f);
        expect(fs).toEqual(Array.from({ length: 20 }, (_, i) => (i % 2 === 0 ? 'kill' : 'unkill')));
      }),
    );
  });

  it('retries a skipped injection soon, and heals only what was injected', () => {
    const skipped = { type: 'info', value: { status: 'skipped', evidence: {} } } as const;
    let injections = 0;
    const ops = simulate(plan(1), {
      maxOps: 4,
      reply: ({ f }) => ({
        afterNanos: nanosPerMs,
        outcome: f === 'kill' && injections++ < 2 ? skipped : { type: 'info' },
      }),
    });
    const times = invocations(ops).map(({ f, time }) => [f, time / nanosPerMs] as const);
    expect(times.map(([f]) => f)).toEqual(['kill', 'kill', 'kill', 'unkill']);
    expect((times[1]?.[1] ?? 0) - (times[0]?.[1] ?? 0)).toBe(2_501);
  });

  it('a fault lasts at least half an interval after its injection has ended', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.nat({ max: 40_000 }), (seed, slowMs) => {
        const ops = simulate(plan(seed), { maxOps: 20, reply: taking(slowMs) });
        for (const [i, op] of ops.entries()) {
          const before = ops[i - 1];
          if (op.f !== 'unkill' || op.type !== 'invoke' || before === undefined) continue;
          const heldMs = (op.time - before.time) / nanosPerMs;
          const [least, most] = before.value === 'all' ? [2_500, 7_500] : [5_000, 15_000];
          expect(heldMs).toBeGreaterThanOrEqual(least);
          expect(heldMs).toBeLessThanOrEqual(most);
        }
      }),
    );
  });

  it.each([
    [3_000, 2_000],
    [400, 400],
  ])('with an interval of %i ms a fault lasts at least %i ms', (intervalMs, minMs) => {
    const context = new FakeCluster(3).context({ pace: { intervalMs } });
    const injections = [{ call: { f: 'kill' }, weight: 1, breaksQuorum: true }];
    const { generator } = scheduled(context, Stream.of(1), injections, { f: 'unkill' });
    const ops = simulate(generator, { maxOps: 40, reply: taking(0) });
    const held = ops.flatMap((op, i) =>
      op.f === 'unkill' && op.type === 'invoke' ? [(op.time - (ops[i - 1]?.time ?? 0)) / nanosPerMs] : [],
    );
    expect(Math.min(...held)).toBe(minMs);
  });

  it('leaves a gap of at least half an interval between a heal and the next injection', async () => {
    await fc.assert(
      fc.property(fc.nat(), (seed) => {
        const ops = simulate(plan(seed), { maxOps: 20, reply: taking(50) });
        for (const [i, op] of ops.entries()) {
          if (op.f !== 'kill' || op.type !== 'invoke' || i === 0) continue;
          const gapMs = (op.time - (ops[i - 1]?.time ?? 0)) / nanosPerMs;
          expect(gapMs).toBeGreaterThanOrEqual(5_000);
          expect(gapMs).toBeLessThanOrEqual(15_000);
        }
        expect((ops[0]?.time ?? Infinity) / nanosPerMs).toBeLessThanOrEqual(10_000);
      }),
    );
  });

  it('another fault does not shift the schedule', () => {
    const alone = calls(simulate(plan(5), { maxTimeMs: 100_000, reply: taking(0) }));
    const both = calls(simulate(any(plan(5), plan(5, 'pause')), { maxTimeMs: 100_000, reply: taking(0) }));
    expect(both.filter((call) => / (un)?kill/.test(call))).toEqual(alone);
    expect(both.some((call) => call.includes('pause'))).toBe(true);
  });

  it('chooses injections by weight', () => {
    const ops = invocations(simulate(plan(9), { maxOps: 2_000, reply: taking(0) })).filter(
      (op) => op.f === 'kill',
    );
    const share = ops.filter((op) => op.value === 'all').length / ops.length;
    expect(ops).toHaveLength(1_000);
    expect(share).toBeGreaterThan(0.2);
    expect(share).toBeLessThan(0.3);
  });
});

it('a fault in a run with more than four is active less often, but for as long', () => {
  const waits = (faultCount: number) => {
    const context = new FakeCluster(3).context({
      pace: { shortestWaitMs: 0, intervalMs: 3_000, faultCount },
    });
    const { generator } = scheduled(context, Stream.of(1), [{ call: { f: 'kill' }, weight: 1 }], {
      f: 'start',
    });
    const [first = 0, healed = 0, second = 0] = invocations(simulate(generator, { maxOps: 3 })).map(
      ({ time }) => time / nanosPerMs,
    );
    return { holdMs: healed - first, gapMs: second - healed };
  };
  expect(waits(4)).toEqual(waits(1));
  expect(waits(6).holdMs).toBeCloseTo(waits(1).holdMs);
  expect(waits(6).gapMs / waits(1).gapMs).toBeCloseTo(3, 0);
});

it('hits each injection of the first round before it draws any, and comes back to one that was skipped', () => {
  const injections = ['a', 'b', 'c'].map((value) => ({
    call: { f: 'kill', value },
    weight: value === 'a' ? 1 : 0,
  }));
  const schedule = faultSchedule({
    injections,
    firstRound: () => injections,
    heal: { f: 'start' },
    stream: Stream.of(1),
    intervalMs: 1_000,
  });
  let replies = 0;
  const reply = () => ({
    afterNanos: 1,
    outcome: { type: 'info', value: { status: ++replies === 3 ? 'skipped' : 'applied' } } as const,
  });
  const kills = invocations(simulate(schedule, { maxOps: 11, reply })).filter(({ f }) => f === 'kill');
  expect(kills.map(({ value }) => value)).toEqual(['a', 'b', 'c', 'b', 'a', 'a']);
});

describe('injections that wait for a trigger', () => {
  const schedule = (f: string, value: string, seed: number, sees: boolean) =>
    faultSchedule({
      injections: [{ call: { f, value }, weight: 1 }],
      heal: { f: `un${f}` },
      stream: Stream.of(seed).fork(f),
      intervalMs: 10_000,
      seesMessages: () => sees,
    });
  const injections = (generator: OpGenerator, maxOps: number) =>
    invocations(simulate(generator, { maxOps, reply: taking(100) })).filter(
      ({ value }) => typeof value === 'string',
    );

  it('are every fourth of a single fault, and none if no message can be seen', () => {
    const targets = (sees: boolean) =>
      injections(schedule('kill', 'primaries', 1, sees), 16).map(({ value }) => value);
    expect(targets(true).flatMap((value, index) => (value === 'trigger' ? index : []))).toEqual([2, 6]);
    expect(targets(false)).not.toContain('trigger');
  });

  const beside = (f: string, seed: number) =>
    injections(any(schedule('kill', 'primaries', seed, true), schedule(f, 'leader', seed, false)), 60);
  const followers = (ops: readonly Op[], f: string) =>
    ops.filter(({ value, time }, i) => {
      const before = ops[i - 1];
      return value === 'trigger' && before?.f === f && time === before.time + 100 * nanosPerMs;
    });

  it('follow at once when another fault takes the leader away, but never take the place of the first', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const ops = beside('start-partition', seed);
      expect(followers(ops, 'start-partition')).not.toEqual([]);
      expect(ops.find(({ f }) => f === 'kill')?.value).toBe('primaries');
      const kills = beside('start-delay', seed).filter(({ f }) => f === 'kill');
      expect(kills.filter(({ value }, i) => value === 'trigger' && i % 4 !== 2)).toEqual([]);
    }
  });
});
