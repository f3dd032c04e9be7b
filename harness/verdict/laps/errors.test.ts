import { expect, it } from 'vitest';
import { commonErrorsIn } from './errors.ts';

it('passes on only the errors that a lap is likely to have', () => {
  const sampleOf = (calls: number, errors: Record<string, number>) => [
    { node: 'n1', call: 'write', calls, answers: 1, errors },
  ];
  expect(commonErrorsIn(sampleOf(500, { timeout: 15, 'pool closed': 3 }))).toEqual(['timeout']);
  expect(commonErrorsIn(sampleOf(48, { timeout: 1 }))).toEqual([]);
});
