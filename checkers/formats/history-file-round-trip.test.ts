import { expect, it } from 'vitest';
import * as fc from '../fast-check.fixture.ts';
import type { History } from '../history/history.ts';
import { formatOp } from '../history/json-lines/operation-json.ts';
import { sampleSize } from '../sample-size.fixture.ts';
import { histories } from './random-operations.fixture.ts';
import { parseHistory } from './read-history-file.ts';

function written(history: History): string {
  return [...history].map((op) => `${formatOp(op)}\n`).join('');
}

it.each([true, false])(
  'a written history reads back equal, including unknown fields (every op has a key: %s)',
  async (keyed) => {
    await fc.assert(
      fc.property(histories(keyed), (history) => {
        const back = parseHistory(written(history), 'h.jsonl', { nullIsValue: true });
        expect(back.truncated).toBeUndefined();
        expect([...back.history]).toEqual([...history]);
        expect(back.history.operations()).toEqual(history.operations());
        expect(written(back.history)).toBe(written(history));
      }),
      { numRuns: sampleSize(15, 100) },
    );
  },
);
