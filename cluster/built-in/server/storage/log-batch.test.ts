import { describe, expect, test } from 'vitest';
import * as fc from '../../../../checkers/fast-check.fixture.ts';
import { sampleSize } from '../../../../checkers/sample-size.fixture.ts';
import { decodeBatch, encodeBatch, type LogBatch } from './log-batch.ts';

const seed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 20_261_123);

const number = fc.oneof(
  fc.constantFrom(0, 1, 127, 128, 16_383, 16_384, 2 ** 31, 2 ** 32, Number.MAX_SAFE_INTEGER),
  fc.maxSafeNat(),
);
/** Without lone surrogates, which have no UTF-8 encoding. */
const text = fc.string({ unit: 'binary', maxLength: 200 });
const membership = fc.record(
  {
    voters: fc.array(text, { maxLength: 3 }),
    outgoing: fc.array(text, { maxLength: 3 }),
    learners: fc.array(text, { maxLength: 3 }),
    addresses: fc.dictionary(fc.string({ maxLength: 5 }), text, { maxKeys: 3, noNullPrototype: true }),
  },
  { requiredKeys: ['voters', 'learners', 'addresses'] },
);
const content = fc.oneof(
  fc.record({ term: number, data: text }),
  fc.record({ term: number, data: fc.constant(''), membership }),
);

const batch: fc.Arbitrary<LogBatch> = fc
  .record(
    {
      opening: number,
      hardState: fc.record({ term: number, votedFor: fc.option(text) }),
      reset: fc.record({ index: number, term: number }),
      truncateFrom: number,
      append: fc.tuple(fc.nat(2 ** 40), fc.array(content, { maxLength: 5 })),
    },
    { requiredKeys: ['append'] },
  )
  .map(({ append: [first, contents], ...rest }) => ({
    ...rest,
    append: contents.map((each, i) => ({ index: first + i, ...each })),
  }));

describe('the encoding of a batch', () => {
  test('can be decoded', async () => {
    await fc.assert(
      fc.property(batch, (each) => {
        expect(decodeBatch(encodeBatch(each))).toEqual(each);
      }),
      { seed, numRuns: sampleSize(100, 1000) },
    );
  });

  test('if cut, gives an error or a subset of the parts', async () => {
    await fc.assert(
      fc.property(batch, (each) => {
        const bytes = encodeBatch(each);
        for (let size = 0; size < bytes.length; size += 1) {
          let read: LogBatch;
          try {
            read = decodeBatch(bytes.subarray(0, size));
          } catch (error) {
            if (error instanceof RangeError) continue;
            throw error;
          }
          expect(each).toMatchObject({
            ...read,
            append: read.append.length === 0 ? each.append : read.append,
          });
        }
      }),
      { seed, numRuns: sampleSize(5, 30) },
    );
  });

  test('needs few bytes besides the data', () => {
    const entry = (index: number) => ({ index, term: 3, data: 'x'.repeat(40) });
    expect(encodeBatch({ append: [entry(1000)] })).toHaveLength(40 + 6);
    const many = Array.from({ length: 100 }, (_, i) => entry(1000 + i));
    expect(encodeBatch({ append: many })).toHaveLength(100 * (40 + 2) + 4);
  });

  test('refuses invalid indices', () => {
    for (const index of [-1, 0.5, 2 ** 53, Number.NaN]) {
      expect(() => encodeBatch({ truncateFrom: index, append: [] })).toThrow('is not a non-negative integer');
    }
    expect(() => decodeBatch(Buffer.from([9]))).toThrow('a part of kind 9');
    expect(() => decodeBatch(Buffer.alloc(20, 0xff).fill(4, 0, 1))).toThrow('a number is too large');
  });
});
