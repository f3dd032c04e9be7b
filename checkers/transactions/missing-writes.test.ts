import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import * as fc from '../fast-check.fixture.ts';
import { History, type NewOp } from '../history/history.ts';
import type { Json } from '../json.ts';
import { AcknowledgedWrites } from './missing-writes.ts';
import { transactional } from './transactional.ts';

const txn = (value: Json, type: 'ok' | 'info' | 'fail' = 'ok', process = 0): NewOp[] => [
  { process, f: 'txn', type: 'invoke', value, time: 0 },
  { process, f: 'txn', type, value, time: 0 },
];
const mark = (value: string): NewOp[] => [
  { process: 'nemesis', f: 'phase', type: 'invoke', value, time: 0 },
  { process: 'nemesis', f: 'phase', type: 'info', time: 0 },
];

/** A store that applies the writes that it `keeps`, one after the other. */
it.each(['append', 'w'])('agrees with a store that drops some of its writes: %s', async (f) => {
  const write = fc.record({ key: fc.nat(2), keeps: fc.boolean(), isAcknowledged: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(write, { maxLength: 8 }), (writes) => {
      const kept = (key: number) => writes.flatMap((each, i) => (each.key === key && each.keeps ? i : []));
      const state = (key: number): Json => (f === 'w' ? (kept(key).at(-1) ?? null) : kept(key));
      const earlier = writes.flatMap(({ key, isAcknowledged }, i) =>
        txn([[f, key, i]], isAcknowledged ? 'ok' : 'info', i),
      );
      const ops = [
        ...History.of([
          ...earlier,
          ...txn(
            [0, 1, 2].map((key) => ['r', key, state(key)]),
            'ok',
            99,
          ),
        ]),
      ];
      // A register hides a loss behind a later value, and behind one whose write may have taken effect late.
      const isHidden = (key: number, i: number) => {
        const last = kept(key).at(-1) ?? -1;
        return f === 'w' && (last > i || writes[last]?.isAcknowledged === false);
      };
      const dropped = writes.flatMap(({ key, keeps, isAcknowledged }, i) =>
        isAcknowledged && !keeps && !isHidden(key, i) ? i : [],
      );
      const found = new AcknowledgedWrites(ops.slice(0, -2))
        .missingFrom(ops.slice(-1))
        .map((each) => Number(each.write.value));
      expect(found.toSorted((a, b) => a - b)).toEqual(dropped);
    }),
  );
});

const written = [...txn([['append', 1, 1]]), ...txn([['append', 1, 2]]), ...mark('final')];
const read = (list: Json) => txn([['r', 1, list]], 'ok', 1);

it.each<[string, NewOp[], string[], RegExp]>([
  [
    'is lost at the timeout',
    [...read([1]), ...mark('final-timeout')],
    [],
    /^invalid lost write: T1 appended 2 to key 1/,
  ],
  [
    'may be accepted',
    [...read([1]), ...mark('final-timeout')],
    ['lost'],
    /^valid .* 1 acknowledged write was lost/,
  ],
  ['may be late before the timeout', read([1]), [], /^valid/],
  ['is not lost if one read has it', [...read([1, 2]), ...read([1]), ...mark('final-timeout')], [], /^valid/],
])('a missing write %s', async (_, final, allow, expected) => {
  const checker = transactional({ consistency: 'read-committed', allow });
  const { validity, summary, caveat } = await checker.check(History.of([...written, ...final]), budget({}));
  expect(`${validity} ${summary} ${caveat}`).toMatch(expected);
});

it('counts the writes that final reads without a wait lack', async () => {
  const result = await transactional({ consistency: 'read-committed' }).check(
    History.of([...written, ...read([1])]),
    budget({}),
  );
  expect(result.caveat).toBe('1 acknowledged write was missing from the final reads, which did not wait');
});

it('takes a value that was written twice for the later write', () => {
  const ops = [
    ...History.of([...txn([['w', 1, 1]]), ...txn([['w', 1, 2]]), ...txn([['w', 1, 1]], 'info'), ...read(1)]),
  ];
  expect(new AcknowledgedWrites(ops.slice(0, -2)).missingFrom(ops.slice(-1))).toEqual([]);
});
