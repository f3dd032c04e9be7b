// Whole tests with large values, against registers in memory.

import { describe, expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { sizesClause } from '../../facts/large-values/large-calls.ts';
import { isLargeKey, valueBytesOf } from '../../facts/large-values/large-keys.ts';
import { checkLargeValues } from '../../verdict/checks/coverage/large-values.ts';
import { sorted } from '../../verdict/outcomes/outcome.fixture.ts';
import { nothingToSay } from '../../verdict/outcomes/outcome.ts';
import { judgedRun } from '../../verdict/record/judged-run.ts';
import { historyUnder, planWith } from './planned-calls.fixture.ts';

const largeValueBytes = 409_600;

/** `refuses` is asked about the calls for large values. */
function runWith(refuses: (bytes: number, call: Op) => boolean, without: string[] = []) {
  const config = { largeValueBytes, warmUpMs: 1_000, timeLimitMs: 3_000, without: ['laps', ...without] };
  const plan = planWith({ maxValueBytes: 1e6 }, config);
  const { ops, history } = historyUnder(plan, {
    refuses: (call) => isLargeKey(call.key) && refuses(valueBytesOf(call.key, largeValueBytes), call),
  });
  return {
    ops,
    writes: ops.filter(({ type, f, key }) => type === 'invoke' && f === 'write' && isLargeKey(key)),
    clause: sizesClause(plan.summary, history),
    ...sorted(checkLargeValues(judgedRun(plan.summary, history, { exits: [] }, false), nothingToSay)),
  };
}

const over100kB = (bytes: number): boolean => bytes > 100_000;

describe('a test with large values', () => {
  const { ops, writes, clause, checklist, omissions } = runWith(over100kB);

  it('a wait for a write keeps its fault in force until all values are written', () => {
    const [cut, heal] = ['start-partition', 'stop-partition'].map((f) => ops.findIndex((op) => op.f === f));
    const during = ops.slice(cut, heal);
    expect(writes.filter((write) => during.includes(write))).toHaveLength(101);
    expect(writes).toHaveLength(101);
  });

  it('the checklist, the violations and a warning name the accepted size', () => {
    const sizes = '86 values of 64 KiB (5.6 MB in all)';
    expect(checklist).toMatchObject([{ detail: `the store accepted ${sizes}`, evidence: { count: 86 } }]);
    expect(clause).toBe(`clients wrote ${sizes}, and no write of 128 KiB succeeded`);
    expect(omissions).toMatchObject([
      { name: 'values over 64 KiB', why: expect.stringContaining('set maxValueBytes to 65536') },
    ]);
  });

  it('a store that accepts the full size gets no warning', () => {
    expect(runWith(() => false)).toMatchObject({ checklist: [{ evidence: { count: 14 } }], omissions: [] });
  });

  it.each<[string, (bytes: number, call: Op) => boolean, string, RegExp]>([
    ['accepts no string', () => true, 'large values', /16 bytes failed too.*remove maxValueBytes/],
    ['has a quota', (_, { value }) => Number(value) > 4, 'further large values', /4 values.*room for 5.7 MB/],
    ['fails their reads', (_, { f }) => f === 'read', 'large values', /^none was read back intact; check/],
  ])('a store that %s is told what to do', (_, refuses, name, why) => {
    expect(runWith(refuses).omissions).toMatchObject([{ name, why: expect.stringMatching(why) }]);
  });
});

it.each([
  ['accepts', () => false, 14, 0],
  ['refuses', over100kB, 3, 1],
])('without size-search, a store that %s the size gets no other', (_, refuses, count, gaps) => {
  const { writes, omissions } = runWith(refuses, ['size-search']);
  const expected = Array.from({ length: count }, (_, index) => [`k${1_925_401 + index}`, index + 1]);
  expect(writes.map(({ key, value }) => [key, value])).toEqual(expected);
  expect(omissions).toHaveLength(gaps);
});
