import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import * as fc from '../../fast-check.fixture.ts';
import { History, type NewOp } from '../../history/history.ts';
import type { Json } from '../../json.ts';
import { builtInChecker } from '../../registry.ts';

type Txn = { readonly type?: 'ok' | 'info'; readonly done: readonly (readonly Json[])[] };

/** All transactions overlap, and each has a process of its own. */
function check(txns: readonly Txn[], allow: string[] = []) {
  const asked = ([f, log, record]: readonly Json[]): Json =>
    f === 'poll' ? ['poll'] : ['send', log ?? null, Object(record)[1]];
  const ops: Omit<NewOp, 'time'>[] = [
    ...txns.map(({ done }, process) => ({
      process,
      f: 'txn',
      type: 'invoke' as const,
      value: done.map(asked),
    })),
    ...txns.map(({ type = 'ok', done }, process) => ({ process, f: 'txn', type, value: done })),
  ];
  const history = History.of(ops.map((op, time) => ({ ...op, time })));
  return builtInChecker({ checker: 'log', allow }).check(history, budget({}));
}

/** Transaction `i` sends `i` to a log of its own, and polls the logs of its `sources`. */
const flowing = (sources: readonly (readonly number[])[]): Txn[] =>
  [...sources, sources.map((_, i) => i)].map((from, i) => ({
    done: [
      ...(i < sources.length ? [['send', `l${i}`, [0, i]]] : []),
      ['poll', Object.fromEntries(from.map((j) => [`l${j}`, [[0, j]]]))],
    ],
  }));

it('finds circular information flow exactly if the transactions have no order in which each polls only earlier ones', async () => {
  const sources = fc.array(fc.uniqueArray(fc.nat(4), { maxLength: 2 }), { minLength: 5, maxLength: 5 });
  const verdicts = new Set<string>();
  await fc.assert(
    fc.property(sources, async (drawn) => {
      const others = drawn.map((from, i) => from.filter((j) => j !== i));
      const ordered = new Set<number>();
      for (const _ of others)
        for (const [i, from] of others.entries()) if (from.every((j) => ordered.has(j))) ordered.add(i);
      const { validity } = await check(flowing(others));
      verdicts.add(validity);
      expect(validity).toBe(ordered.size === others.length ? 'valid' : 'invalid');
    }),
  );
  expect(verdicts.size).toBe(2);
});

it('names the anomaly, which can be allowed', async () => {
  expect((await check(flowing([[1], [0]]))).summary).toContain('circular information flow (G1c)');
  expect((await check(flowing([[1], [0]]), ['G1c'])).validity).toBe('valid');
});

it.each<[string, Json, Json, RegExp]>([
  [
    'all',
    [[0, 1]],
    [
      [0, 2],
      [1, 3],
    ],
    /^every acknowledged/,
  ],
  ['none', [], [[1, 3]], /^every acknowledged/],
  ['a part', [[0, 1]], [[1, 3]], /^torn transaction \(lost-write\) on key b/],
])('a transaction with an unknown outcome of which polls return %s', async (_, a, b, summary) => {
  const result = await check([
    {
      type: 'info',
      done: [
        ['send', 'a', [0, 1]],
        ['send', 'b', [0, 2]],
      ],
    },
    { done: [['send', 'b', [1, 3]]] },
    { done: [['poll', { a, b }]] },
  ]);
  expect(result.summary).toMatch(summary);
});

it('says what it allows, and lets a transaction poll its own record', async () => {
  expect(await check(flowing([[0]]))).toMatchObject({
    validity: 'valid',
    summary: expect.stringContaining('G0 and cycles through the order of offsets are allowed'),
  });
});

it.each<[string, 'info' | 'fail', Json, string, RegExp]>([
  [
    'is whole',
    'info',
    [
      [0, 2],
      [1, 3],
    ],
    'valid',
    /^every acknowledged/,
  ],
  ['may be torn', 'info', [[1, 3]], 'unknown', /^a transaction may be torn/],
  ['has failed', 'fail', [[1, 3]], 'invalid', /^aborted read \(G1a\)/],
])('a polled transaction without offsets that %s', async (_, type, b, validity, summary) => {
  const sends = [
    ['send', 'a', 1],
    ['send', 'b', 2],
  ];
  const calls: readonly (readonly [Json, NewOp['type'], Json])[] = [
    [sends, type, sends],
    [[['send', 'b', 3]], 'ok', [['send', 'b', [1, 3]]]],
    [[['poll']], 'ok', [['poll', { a: [[0, 1]], b }]]],
  ];
  const history = History.of(
    calls.flatMap(([asked, type, value], process): NewOp[] => [
      { process, f: 'txn', type: 'invoke', value: asked, time: process },
      { process, f: 'txn', type, value, time: process },
    ]),
  );
  const result = await builtInChecker({ checker: 'log' }).check(history, budget({}));
  expect(result).toMatchObject({ validity, summary: expect.stringMatching(summary) });
});
