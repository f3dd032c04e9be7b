import { expect, it } from 'vitest';
import { allowing } from './allow-findings.ts';

it('points to known violations where it cannot allow a stale read', () => {
  expect(() => allowing(undefined, ['stale'])).toThrow(/'stale-read' in .* expectedViolations/);
});
