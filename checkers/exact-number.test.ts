import { expect, it } from 'vitest';
import { exactText, isKeptByDouble } from './exact-number.ts';
import * as fc from './fast-check.fixture.ts';

it.each([
  ['0.1', '0.10'],
  ['1', '1.0'],
  ['1000', '1e3'],
  ['0', '-0.00'],
  ['-12.5', '-1250E-2'],
  ['1797787498.12345679', '1797787498.123456790'],
])('%s is the same number as %s', (text, other) => {
  expect(exactText(other)).toBe(text);
  expect(exactText(text)).toBe(text);
});

it('every double is preserved in the notation of JavaScript', async () => {
  await fc.assert(
    fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (value) => {
      expect(isKeptByDouble(String(value))).toBe(true);
      expect(Number(exactText(String(value)))).toBe(value + 0);
    }),
  );
});

it('of two numbers with the same double at most one is preserved', async () => {
  const digits = fc.integer({ min: 1, max: 10 ** 9 }).map((part) => `1797787498.1234${part}`);
  await fc.assert(
    fc.property(digits, digits, (a, b) => {
      const isMerged = Number(a) === Number(b) && exactText(a) !== exactText(b);
      expect(isMerged && isKeptByDouble(a) && isKeptByDouble(b)).toBe(false);
    }),
  );
});
