import { describe, expect, it } from 'vitest';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import { Stream } from '../../../harness/core/random.ts';
import type { ShadedSpan } from '../faults/fault-history.ts';
import { answerTimes, faultImpacts } from './availability.ts';
import { runFacts } from './run-facts.ts';

const second = 1e9;

function span(from: number, to: number, name = 'partition'): ShadedSpan {
  return {
    name,
    colour: '',
    from: from * second,
    to: to * second,
    isHealed: true,
    harms: 1,
    met: [],
    targets: [],
  };
}

/** Ten answers per second, except between `from` and `to`. */
function steady(until: number, from: number, to: number): Float64Array {
  const times: number[] = [];
  for (let at = 0.1; at <= until; at += 0.1) if (at < from || at >= to) times.push(at * second);
  return Float64Array.from(times);
}

describe('the impact of a fault', () => {
  it('is zero if answers continue', () => {
    const [impact] = faultImpacts(steady(30, 0, 0), [span(10, 15)], 30 * second);
    expect(impact).toMatchObject({ recovered: 0 });
    for (const rate of [impact?.before, impact?.during, impact?.after]) expect(rate).toBeCloseTo(10, 0);
    expect(impact?.firstAnswer).toBeLessThanOrEqual(0.1 * second);
    expect(impact?.longestGap).toBeLessThan(0.2 * second);
  });

  it('is the time without answers, until they return', () => {
    const [impact] = faultImpacts(steady(30, 10.5, 17), [span(10, 15)], 30 * second);
    expect(impact?.during).toBeCloseTo(1, 0);
    expect(impact?.after).toBeLessThan(8);
    expect((impact?.firstAnswer ?? 0) / second).toBeCloseTo(2, 0);
    expect((impact?.recovered ?? 0) / second).toBeCloseTo(2, 0);
    expect((impact?.longestGap ?? 0) / second).toBeCloseTo(6.6, 0);
  });

  it('has no recovery if the run ends before answers return', () => {
    const [impact] = faultImpacts(steady(30, 10, 31), [span(10, 15)], 30 * second);
    expect(impact?.firstAnswer).toBeUndefined();
    expect(impact?.recovered).toBeUndefined();
    expect(impact?.during).toBe(0);
    expect((impact?.longestGap ?? 0) / second).toBeCloseTo(20, 0);
  });

  it('has no values after a fault that was never healed', () => {
    const open = { ...span(10, 15), isHealed: false };
    const [impact] = faultImpacts(steady(15.5, 0, 0), [open], 15.5 * second);
    expect(impact?.during).toBeCloseTo(10, 0);
    for (const member of ['after', 'firstAnswer', 'recovered'])
      expect(impact).toHaveProperty(member, undefined);
  });

  it('excludes the time of other faults', () => {
    const [first, next] = faultImpacts(steady(30, 16, 20), [span(10, 15), span(16, 20, 'kill')], 30 * second);
    expect(first?.after).toBeCloseTo(10, 0);
    expect(next?.before).toBeCloseTo(10, 0);
    expect(next?.during).toBe(0);
  });

  it('gives the first answer after a heal, even if the next fault has begun', () => {
    const [first] = faultImpacts(steady(30, 10, 15.25), [span(10, 15), span(15.1, 20, 'kill')], 30 * second);
    expect((first?.firstAnswer ?? 0) / second).toBeCloseTo(0.3, 1);
  });

  it.each([1, 2, 3, 4, 5])(
    'agrees with a count by tenths of a second, for overlapping faults (seed %i)',
    (seed) => {
      const random = Stream.of(seed).source();
      const tenths = Array.from({ length: 600 }, (_, tenth) => tenth);
      const faults = Array.from({ length: 12 }, () => 20 + random.integer(500)).map(
        (from) => [from, from + 3 + random.integer(50)] as const,
      );
      const isFaulty = (tenth: number) => faults.some(([from, to]) => from <= tenth && tenth < to);
      const answered = tenths.filter((tenth) => random.next() < (isFaulty(tenth) ? 0.2 : 0.9));
      const rateOf = (window: readonly number[]) =>
        window.length < 2
          ? undefined
          : (10 * window.filter((tenth) => answered.includes(tenth)).length) / window.length;
      const calmFrom = (start: number, step: number) =>
        tenths
          .values()
          .map((n) => start + n * step)
          .take(50)
          .toArray()
          .filter((_, n, all) =>
            all.slice(0, n + 1).every((tenth) => tenth >= 0 && tenth < 600 && !isFaulty(tenth)),
          );
      const spans = faults.map(([from, to]) => ({ ...span(0, 0), from: from * 1e8, to: to * 1e8 }));
      const impacts = faultImpacts(
        Float64Array.from(answered, (tenth) => tenth * 1e8 + 1),
        spans,
        60 * second,
      );
      expect(impacts.length).toBeLessThan(faults.length);
      for (const { period, before, during, after } of impacts) {
        const [from, to] = [period.from / 1e8, period.to / 1e8];
        const counted = [
          calmFrom(from - 1, -1),
          tenths.slice(from, to).filter(isFaulty),
          calmFrom(to, 1),
        ].map(rateOf);
        expect([before, during, after].map((rate) => rate?.toFixed(3))).toEqual(
          counted.map((rate) => rate?.toFixed(3)),
        );
      }
    },
  );
});

describe('answers', () => {
  const ops: NewOp[] = [
    { time: 1, process: 0, type: 'invoke', f: 'read', node: 'n2' },
    { time: 2, process: 1, type: 'invoke', f: 'cas', value: [1, 2], node: 'n1' },
    { time: 3, process: 2, type: 'invoke', f: 'write', value: 1, node: 'n1' },
    {
      time: 4,
      process: 1,
      type: 'fail',
      f: 'cas',
      value: [1, 2],
      found: { value: 3 },
      error: { code: 'cas-mismatch' },
      node: 'n1',
    },
    { time: 7, process: 0, type: 'ok', f: 'read', value: 3, node: 'n2' },
    { time: 9, process: 2, type: 'fail', f: 'write', value: 1, error: { code: 'no-leader' }, node: 'n1' },
    { time: 20, process: 3, type: 'invoke', f: 'read', node: 'n3' },
  ];
  const history = History.of(ops);

  it('are ok operations and failures with a found value, but not failures without a leader', () => {
    expect([...answerTimes(history, runFacts(history))]).toEqual([4, 7]);
  });
});
