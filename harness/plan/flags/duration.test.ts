import { describe, expect, it } from 'vitest';
import { durationMs } from './duration.ts';

describe('a duration', () => {
  it.each([
    ['500ms', 500],
    ['500 milliseconds', 500],
    ['30s', 30_000],
    ['90 s', 90_000],
    ['3sec', 3_000],
    ['3 seconds', 3_000],
    ['5min', 300_000],
    ['1.5m', 90_000],
    ['1m30s', 90_000],
    ['1m 30s', 90_000],
    ['2h', 7_200_000],
    ['1h 2m 3s 4ms', 3_723_004],
    ['1 Hour', 3_600_000],
    ['0s', 0],
  ])('%s is %i ms', (text, ms) => {
    expect(durationMs('time-limit', text)).toBe(ms);
  });

  it.each(['', 's', '-5s', '5x', '30s 1m', '1m1m', '1h30', '1e3s', '5 5s'])('"%s" is invalid', (text) => {
    expect(() => durationMs('time-limit', text)).toThrow(
      `--time-limit: "${text}" is not a duration; use a number`,
    );
  });

  it('without a unit is rejected with a suggestion', () => {
    expect(() => durationMs('for', '30')).toThrow('such as 500ms, 30s, 2m or 1h; did you mean 30s?');
  });
});
