import { describe, expect, it } from 'vitest';
import { Log } from './log.ts';
import type { Entry, Term } from './messages.ts';

function logOf(...terms: readonly Term[]): Log {
  return new Log(terms.map((term, position): Entry => ({ index: position + 1, term, data: 'xxxx' })));
}

describe('a log', () => {
  it.each([
    { limits: { entries: 2, dataLength: 100 }, from: 1, sent: [1, 2] },
    { limits: { entries: 9, dataLength: 8 }, from: 1, sent: [1, 2] },
    { limits: { entries: 9, dataLength: 11 }, from: 1, sent: [1, 2] },
    { limits: { entries: 9, dataLength: 12 }, from: 1, sent: [1, 2, 3] },
    { limits: { entries: 9, dataLength: 1 }, from: 2, sent: [2] },
    { limits: { entries: 9, dataLength: 100 }, from: 3, sent: [3, 4] },
    { limits: { entries: 9, dataLength: 100 }, from: 5, sent: [] },
  ])('returns $sent from $from within $limits', ({ limits, from, sent }) => {
    expect(
      logOf(1, 1, 1, 1)
        .sliceWithin(from, limits)
        .map(({ index }) => index),
    ).toEqual(sent);
  });

  it('measures the length between two entries', () => {
    const log = logOf(1, 1, 2, 2, 3);
    expect([log.lengthBetween(0, 5), log.lengthBetween(3, 5), log.lengthBetween(4, 4)]).toEqual([20, 8, 0]);
    log.compactTo(3);
    expect([log.lengthBetween(3, 5), log.lengthBetween(0, 4)]).toEqual([8, 4]);
    log.truncateFrom(5);
    log.append([{ index: 5, term: 4, data: 'yy' }]);
    expect(log.lengthBetween(3, 5)).toBe(6);
  });
});
