import { expect, it } from 'vitest';
import { failureRateClause, failureRateText } from './failure-rate.ts';

it('says that a run has failed once, although no rerun did', () => {
  expect(failureRateClause({ runs: 5, times: 0 })).toBe('seen once, and not again in 5 reruns');
  expect(failureRateText({ runs: 5, times: 0 })).toMatch(
    /^These steps failed once, .* not again in 5 reruns/,
  );
});

it('counts the reruns that failed', () => {
  expect(failureRateClause({ runs: 5, times: 4 })).toBe('in 4 of 5 runs');
});
