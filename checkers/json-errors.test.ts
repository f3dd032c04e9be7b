import { describe, expect, it } from 'vitest';
import * as fc from './fast-check.fixture.ts';
import { bare, findJsonError, quoted } from './json-errors.ts';

function accepts(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Fragments for valid and almost valid JSON. */
const pieces = fc.constantFrom(
  '{',
  '}',
  '[',
  ']',
  ':',
  ',',
  '"a"',
  '"b"',
  '"\\u00e9"',
  '"\\x"',
  '1',
  '-',
  '-1',
  '0',
  '01',
  '1.',
  '1.5',
  '1e5',
  'true',
  'fals',
  'null',
  ' ',
  '\t',
  '"',
  '\u0001',
  'é',
);

describe('findJsonError', () => {
  it('accepts the same texts as JSON.parse, except for lossy ones', async () => {
    await fc.assert(
      fc.property(fc.array(pieces, { maxLength: 12 }), (parts) => {
        const syntaxError = findJsonError(parts.join(''), 100);
        // These texts are valid JSON, but are rejected because JSON.parse would change them.
        const lossy = /appears twice|too large|too small|lose precision/.test(syntaxError?.what ?? '');
        if (!lossy) expect(syntaxError === undefined).toBe(accepts(parts.join('')));
      }),
      { numRuns: 2000 },
    );
  });

  it('accepts the output of JSON.stringify', async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 6 }), fc.constantFrom(0, 2), (value, indent) => {
        expect(findJsonError(JSON.stringify(value, undefined, indent), 100)).toBeUndefined();
      }),
    );
  });

  it.each([
    ['{"a":1', 6, 'unexpected end of input'],
    ['{"a":"x', 7, 'unterminated string'],
    ['{"a":tru}', 5, 'found "tru}"; expected a value'],
    ['{a:1}', 1, 'found "a:1}"; expected a name in double quotes'],
    ['{"a" 1}', 5, 'found "1}"; expected ":"'],
    ['[1 2]', 3, 'found "2]"; expected "," or "]"'],
    ['{"a":1 "b"', 7, 'found "\\"b\\""; expected "," or "}"'],
    ['[1] x', 4, 'found "x"; expected the end of the line'],
    ['["\\q"]', 2, 'invalid escape sequence'],
    ['["a\u0001"]', 3, 'found "\\u0001\\"]"; expected an escaped control character'],
    ['[[[[1]]]]', 3, 'nested deeper than 3 levels'],
    ['{"a":{"b":1,"\\u0062":2}}', 12, 'the name "b" appears twice; duplicates are not allowed'],
  ])('reports the position and the error of %s', (text, at, what) => {
    expect(findJsonError(text, 3)).toEqual({ at, what });
  });

  it.each([
    '9007199254740993',
    '-9007199254740993',
    '123456789012345678901',
    '1e999',
    '-1e999',
    '1e-999',
    '0.10000000000000000555',
    '0.1234567890123456789',
    '1797787498.123456790',
    '1.23456789e-320',
  ])('rejects %s, which would be read as another number', (text) => {
    expect(findJsonError(`[${text}]`, 9)?.what).toMatch(/would lose precision|too large|too small/);
  });

  it('allows fractions to lose digits in members that are never compared', () => {
    const isCompared = (name: string): boolean => name === 'value';
    expect(findJsonError('{"took":0.1234567890123456789,"value":1}', 9, isCompared)).toBeUndefined();
    expect(findJsonError('{"took":1,"value":{"took":0.1234567890123456789}}', 9, isCompared)?.at).toBe(26);
  });

  it.each([
    '9007199254740991',
    '-9007199254740991',
    '9007199254740992',
    '1e21',
    '0.1',
    '-0',
    '0e7',
    '0.10',
    '1.0',
    '12.50',
    '1E+3',
    '0.30000000000000004',
  ])('accepts %s', (text) => {
    expect(findJsonError(text, 9)).toBeUndefined();
  });

  it('accepts every number in the notation of JSON.stringify', async () => {
    const numbers = fc.oneof(fc.double({ noNaN: true, noDefaultInfinity: true }), fc.maxSafeInteger());
    await fc.assert(
      fc.property(numbers, (value) => {
        expect(findJsonError(JSON.stringify(value), 9)).toBeUndefined();
      }),
    );
  });

  it('handles a hundred thousand brackets, and numbers and strings of a million characters', () => {
    expect(findJsonError('['.repeat(100_000), 100)?.what).toBe('nested deeper than 100 levels');
    expect(findJsonError('['.repeat(100_000), 200_000)?.what).toBe('unexpected end of input');
    expect(findJsonError('9'.repeat(1_000_000), 9)?.what).toMatch(/^the number 9{40}… is too large$/);
    expect(findJsonError(`"${'\\n'.repeat(500_000)}"`, 9)).toBeUndefined();
  });
});

describe('quoted input text', () => {
  it('is short and has no control characters', () => {
    expect(quoted('x'.repeat(100))).toBe(`"${'x'.repeat(40)}…"`);
    expect(quoted('\u001b[2J\n\u009b\u202e\u0000"')).toBe('"\\u001b[2J\\n\\u009b\\u202e\\u0000\\""');
    expect(bare('{"a":"\u2028\u001b"}')).toBe('{"a":"\\u2028\\u001b"}');
  });
});
