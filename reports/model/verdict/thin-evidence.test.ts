import { expect, it } from 'vitest';
import { thinEvidenceText } from './thin-evidence.ts';

it.each([
  [1_110, 3_000, undefined],
  [100, 1_000, undefined],
  [6, 12, undefined],
  [0, 0, undefined],
  [99, 200, 'Only 99 of 200 operations got an answer'],
  [400, 50_000, 'Only 400 of 50,000 operations got an answer'],
])('%i answers to %i operations: %s', (answers, operations, warning) => {
  expect(thinEvidenceText(answers, operations)).toBe(warning);
});
