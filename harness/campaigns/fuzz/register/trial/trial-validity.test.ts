import { expect, it } from 'vitest';
import type { CheckResult } from '../../../../../checkers/checker.ts';
import { isValidTrial } from './trial-validity.ts';

it.each([
  ['cas', ['before'], 'valid', true],
  ['cas', ['before', 'after'], 'valid', false],
  ['write', ['before'], 'valid', false],
  ['cas', ['before'], 'unknown', false],
])('no %s succeeded %j the faults, and the history is %s', (f, periods, validity, expected) => {
  const lacks = periods.map((when) => ({ of: 'function', f, when }));
  const parts = { linearizable: { validity }, coverage: { validity: 'unknown', lacks } };
  expect(isValidTrial({ validity: 'unknown', parts } as unknown as CheckResult)).toBe(expected);
});

it.each(['valid', 'unknown'])(
  'a fault without an effect leaves a history that is %s as it is',
  (validity) => {
    const lacks = [{ of: 'fault', name: 'partition', tries: 0 }];
    const parts = { linearizable: { validity }, coverage: { validity: 'unknown', lacks } };
    expect(isValidTrial({ validity: 'unknown', parts } as unknown as CheckResult)).toBe(validity === 'valid');
  },
);
