import { describe, expect, it } from 'vitest';
import { describeLosses } from './power-losses.ts';

const answer = (...losses: readonly object[]): string =>
  losses.map((loss) => `${JSON.stringify(loss)}\n`).join('');

const shown = (path: string): string => path.replace('/n1/', '');

describe('describeLosses', () => {
  it('names files, byte ranges and directory changes', () => {
    const losses = answer(
      {
        kind: 'content',
        path: '/n1/data/log',
        sizeBefore: 600,
        sizeAfter: 512,
        rangeCount: 1,
        ranges: [[512, 600]],
      },
      {
        kind: 'content',
        path: '/n1/db',
        sizeBefore: 9,
        sizeAfter: 9,
        rangeCount: 4,
        ranges: [
          [0, 2],
          [4, 6],
        ],
      },
      { kind: 'rename', path: '/n1/a', target: '/n1/b' },
      { kind: 'creation', path: '/n1/a' },
    );
    expect(describeLosses(losses, shown)).toEqual([
      'bytes 512–599 of data/log (size 600 → 512)',
      'bytes 0–1, 4–5 and 2 more ranges of db',
      'the rename of a to b',
      'the creation of a',
    ]);
  });

  it('shortens a long list, and ignores a line that was cut off', () => {
    const losses = answer(...Array.from({ length: 35 }, () => ({ kind: 'removal', path: '/n1/a' })));
    expect(describeLosses(`${losses}{"kind":"rem`, shown).slice(29)).toEqual([
      'the removal of a',
      'and 5 more',
    ]);
    expect(describeLosses('', shown)).toEqual([]);
  });
});
