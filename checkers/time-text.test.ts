import { describe, expect, it } from 'vitest';
import { durationText, momentText, sequenceLabels } from './time-text.ts';

describe('times in words', () => {
  it('a time is in seconds, or is the distance from a time in the same millisecond', () => {
    expect(momentText(12_304_000_000)).toBe('12.304 s');
    expect(sequenceLabels([1_394_221_700, 1_394_243_700, 1_396_000_000])).toEqual([
      '1.394 s',
      '+22 µs',
      '1.396 s',
    ]);
  });

  it('a duration has three digits and a suitable unit', () => {
    const cases: [number, string][] = [
      [0, '0 s'],
      [850, '850 ns'],
      [999_499, '999 µs'],
      [999_600, '1 ms'],
      [3_214_000, '3.21 ms'],
      [412_000_000, '412 ms'],
      [1_730_000_000, '1.73 s'],
      [99_960_000_000, '100 s'],
      [120_000_000_000, '2 min'],
      [125_000_000_000, '2 min 5 s'],
      [299_400_000_000, '4 min 59 s'],
      [299_600_000_000, '5 min'],
    ];
    for (const [nanos, text] of cases) expect(durationText(nanos)).toBe(text);
  });
});
